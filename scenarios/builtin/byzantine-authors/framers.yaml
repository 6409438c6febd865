# It covers SEC-2, I15.
about: Byzantine members fake evidence that honest devices forked their chains. No honest device may be blamed.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 4, all: true, role: member, liar: {kind: framer}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
