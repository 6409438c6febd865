# This scenario cuts the links between some hosts and the rest in one direction only.
# It covers SIM-2, SEC-5.
about: For 10 s a fifth of the nodes can receive but cannot send to the rest.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: one-way-cut, share: 0.2, begin: 6s, end: 16s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
