# This scenario samples often, because the passive views are compared between two samples.
about: >-
  Tabs keep restarting, and closed connections fill their peers' browsers. A dial that fails at that limit must not count against the peer.
nodes: 12
duration: 40s
sample: 1s
network: {jitter: 0.2, loss: 0.005, connections: 14, collect_after: 20s}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: restless, count: 6, role: member}
  - {name: signaling, count: 1, signaling: true}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: tab-crash, groups: [restless], begin: 5s, end: 15s}
  - {kind: tab-crash, groups: [restless], begin: 18s, end: 30s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
