# It covers SIM-3, I16.
about: >-
  A Byzantine member floods a long chain, then operations of maximum size. They must stay within each link's flow-control credit, behind
  small operations.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005, bandwidth: true}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: flooder}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
