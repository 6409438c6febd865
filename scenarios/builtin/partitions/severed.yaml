# This scenario partitions the network for longer than a connection survives. Nobody writes after it heals, so nodes must request what they
# still lack.
# It covers REP-3, SEC-5, VM-6.
about: >-
  A partition outlasts all connections across it; nobody writes afterwards. Every operation must still become durable and reach every node.
nodes: 60
duration: 55s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: graph, operations: 150, until: 30s}
faults:
  - {kind: partition, share: 0.5, begin: 4s, end: 45s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
