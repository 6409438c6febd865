# Nodes of release 2 whose uplinks are full leave requests unanswered.
duration: 15s
node: {kernel: 2}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: writers, count: 4, role: member, up: 2 Mbit/s}
work: [{kind: broadcasts, groups: [writers], operations: 60, begin: 3s, every: 50ms, bytes: 20000}]
