# This scenario holds packets instead of dropping them, so the connections stay open and only the lease can end them.
about: >-
  Three nodes cannot reach their signaling service for over two minutes. The service must keep them until their leases expire, and they must
  register again.
nodes: 16
duration: 2m20s
sample: 20s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: stalled, count: 3, role: member}
  - {name: signaling, count: 1, signaling: true}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: hold, groups: [stalled], begin: 5s, end: 2m15s, to: [signaling]}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
