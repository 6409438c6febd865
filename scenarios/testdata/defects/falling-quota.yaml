# Slow disks fill up again and again. Beacons give the receipts, so the tabs may evict what others have written.
duration: 20s
disk: {strict: 150ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 7, role: member}
  - {name: beacons, count: 2, beacon: true}
placements: [{space: project, "on": [beacons], beacons: 2}]
work:
  - {kind: chat, operations: 400}
faults:
  - {kind: full-disk, groups: [people], begin: 2s, end: 18s, count: 14, length: 1s, room: 0}
