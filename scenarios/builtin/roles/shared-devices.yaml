# This scenario has several users sign in on one device in turn.
# It covers SEC-1, NODE-1.
about: Users sign in and write on each other's devices, in turn and concurrently.
nodes: 24
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: families, count: 8, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: visits, groups: [families], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
