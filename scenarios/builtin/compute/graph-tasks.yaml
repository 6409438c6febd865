# This scenario has workers answer for versions that differ from their own state. The writers and some requesters are cut off from the
# owners, who revoke the writers meanwhile. Versions pinned on that side contain messages that lose their effect when the partition heals,
# and the workers on the other side must first wait for them. Late forks invalidate other messages, and forgeries must have no effect at any
# version.
# It covers TASK-1, TASK-3, SEC-3.
about: >-
  Workers compute queries, indexes and views at a pinned version. New chat messages, a partition, revocations, forks and a cheater must not
  change any result.
nodes: 16
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: writers, count: 2, role: member}
  - {name: remote, count: 2, role: member}
  - {name: remote-workers, count: 2, role: member, device: laptop}
  - {name: workers, count: 3, role: member, device: laptop}
  - {name: cheaters, count: 1, role: member, device: laptop, liar: {kind: cheater}}
  - {name: forkers, count: 1, role: member, liar: {kind: equivocator, every: 1, late: 6s}}
  - {name: forgers, count: 1, role: member, liar: {kind: rule-breaker}}
work:
  - {kind: chat, groups: [owners, people], operations: 30, channels: 2}
  - {kind: chat, groups: [writers], operations: 40}
  - {kind: chat, groups: [forkers], operations: 6, until: 14s}
  - {kind: chat, groups: [forgers], operations: 6, until: 14s}
  - {kind: graph, groups: [people, writers], operations: 20}
  - {kind: roles, of: [writers], changes: 5, revoke: 1.0, return: 1.0}
  - kind: tasks
    workers: [workers, remote-workers, cheaters]
    requesters: [remote, owners]
    tasks: 48
    kernels: [graph.query, graph.index, graph.view]
    verify: [quorum, adaptive]
faults:
  - {kind: partition, groups: [writers, remote, remote-workers], begin: 8s, end: 14s}
