about: Beacons give the receipts, so tabs may evict their copies. Some see their quota shrink, and others fill a hidden one.
duration: 30s
sample: 2s
groups:
  - {name: people, count: 3, role: owner}
  - {name: tablets, count: 2, role: member}
  - {name: kiosks, count: 2, role: member}
  - {name: beacons, count: 3, beacon: true}
placements:
  - {space: project, on: [beacons]}
work:
  - {kind: chat, groups: [people], operations: 200}
  - {kind: chat, groups: [tablets, kiosks], operations: 60}
faults:
  - {kind: full-disk, groups: [tablets], begin: 0s, end: 30s, room: 400000, reclaim: 35s, reported: true}
  - {kind: full-disk, groups: [tablets], begin: 8s, end: 30s, room: 2000, reclaim: 35s, reported: true}
  - {kind: full-disk, groups: [kiosks], begin: 0s, end: 30s, room: 30000, reclaim: 35s}
