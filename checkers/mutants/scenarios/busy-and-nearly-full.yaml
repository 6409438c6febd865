about: Busy nodes have little room on their disks, so a small commit succeeds before they learn that a larger one was refused.
duration: 4s
disk: {strict: 200us}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 7, role: member}
work:
  - {kind: chat, operations: 1500, until: 3s}
faults:
  - {kind: full-disk, share: 0.6, begin: 1s, end: 3s, count: 40, length: 40ms, room: 1500}
