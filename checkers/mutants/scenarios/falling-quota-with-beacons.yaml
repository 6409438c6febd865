about: Ann's quota falls again between an eviction and the retry of her write. Beacons give the receipts, so she has more to evict.
duration: 12s
disk: {strict: 150ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 2, role: member}
  - {name: beacons, count: 3, beacon: true}
placements:
  - {space: project, on: [beacons]}
work:
  - {kind: chat, groups: [people], operations: 60, until: 5s}
faults:
  - {kind: full-disk, groups: [ann], begin: 7s, end: 12s, room: 0}
  - {kind: full-disk, groups: [ann], begin: 8225ms, end: 12s, room: 0}
steps:
  - {at: 6s, by: ann, do: graph_create, with: {type: note}} # its strict commit makes her copies safe
  - {at: 8s, by: ann, do: graph_create, with: {type: note}, reply: any}
