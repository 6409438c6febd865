# It covers VM-5, I5, I13.
about: >-
  30% of the peers forward operations late and in reverse order. Nodes must wait for causal dependencies and accept the same operations.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.3, role: member, device: laptop, liar: {kind: shuffler}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
