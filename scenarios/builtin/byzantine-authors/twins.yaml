# It covers SEC-2, I14.
about: >-
  Pairs of nodes share the same keys and write during a partition. The proof of the fork must reach every node, and their writes must have
  no effect.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 6, all: true, role: member, liar: {kind: twin}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: graph, groups: [liars], operations: 48}
faults:
  - {kind: partition, share: 0.5, begin: 1s, end: 9s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
