about: >-
  For eight minutes, one of a leaf's contacts is cut off from the others, and all of them write. Nobody dials the leaf, so it gets
  the writes of both sides only by replacing its bridges.
duration: 20s
gaps: [{at: 13s, length: 8m}]
node: {receipts: 1, contacts: people}
groups:
  - {name: phone, count: 1, role: owner, leaf: true}
  - {name: people, count: 4, role: member}
work:
  - {kind: focus, groups: [people], subjects: [register], operations: 4, phases: [{groups: [people], begin: 9s, end: 12s, moves: 2}]}
faults:
  - {kind: partial-partition, share: 0.2, to: [people], begin: 8s, end: 14s}
