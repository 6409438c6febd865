# This scenario splits the network in two and heals it.
# It covers SEC-5, VM-5, VM-9.
about: A partition splits the network for 12 s. Both sides keep writing and must converge after it heals.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: partition, share: 0.4, begin: 6s, end: 18s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
