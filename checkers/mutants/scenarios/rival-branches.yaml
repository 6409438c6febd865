about: Users on both sides of two partitions merge branches that replace the same character, and go on editing.
duration: 30s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: near, count: 2, role: member}
  - {name: far, count: 3, role: member}
work:
  - {kind: coediting, groups: [owners, near, far], operations: 100, moves: [rival-branches, rival-branches, rival-branches, type, suggest, accept]}
faults:
  - {kind: partition, groups: [far], begin: 8s, end: 14s}
  - {kind: partition, groups: [far], begin: 19s, end: 25s}
