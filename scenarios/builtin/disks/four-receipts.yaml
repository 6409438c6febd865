# This scenario leaves authors with some of their receipts, in any order, while they keep requesting the rest.
# It covers REP-3, I3.
about: Operations need four receipts, and a partition leaves too few neighbours. No replica's receipt may count twice.
nodes: 24
network: {latency: 40ms, jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 20, operations: 120}
faults:
  - {kind: partition, share: 0.5, begin: 4s, end: 28s}
node: {receipts: 4}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
