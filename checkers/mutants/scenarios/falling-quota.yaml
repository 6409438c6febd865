about: Slow disks fill up again and again, so a quota often falls between an eviction and the retry of the refused write.
duration: 20s
disk: {strict: 150ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 7, role: member}
work:
  - {kind: chat, operations: 400}
faults:
  - {kind: full-disk, share: 0.5, begin: 2s, end: 18s, count: 8, length: 2s, room: 0}
