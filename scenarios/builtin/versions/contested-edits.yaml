# This scenario also reads graphs other than a node's own: in tasks for requesters of two schemas, and across spaces.
#
# Some of the edits that this build would merge have no effect.
# It covers VER-3, TASK-1, I27.
about: Some concurrent edits of messages are revoked or forged. Only effective edits may be merged, also in graph tasks.
nodes: 16
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: moderators, count: 3, kernel: newest, role: admin}
  - {name: readers, count: 3, kernel: newest, role: member, device: laptop}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: rule-breaker}}
  - {name: former, count: 1, kernel: 3, role: member}
work:
  - {kind: edits, groups: [people, moderators], operations: 140, users: 2, merged: true}
  - {kind: chat, groups: [readers, liars], operations: 40, watch: true}
  - {kind: roles, of: [moderators], changes: 6, revoke: 1.0, return: 0.5}
  - {kind: tasks, requesters: [former, owners], tasks: 24, kernels: [graph.index, graph.view]}
  - {kind: across, groups: [readers], operations: 120, messages: true}
faults:
  - {kind: partition, groups: [moderators], begin: 7s, end: 12s}
node: {shelf: 65536}
