# Right: one voter follows Ann's force, while the other two go on without it. It returns to them, and votes when one of them dies.
duration: 60s
placements: [{space: project, on: [one, two, three]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: one, count: 1, beacon: true}
  - {name: two, count: 1, beacon: true}
  - {name: three, count: 1, beacon: true}
faults:
  - {kind: stalled-disk, groups: [ann], begin: 5s, end: 10s}
  - {kind: partition, groups: [ann, one], begin: 8s, end: 25s}
  - {kind: tab-crash, groups: [three], begin: 22s, end: 23s, lasting: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 6s, by: ann, do: force_checkpoint, reply: invalidated}
  - {at: 12s, by: bob, do: send_message, with: {channel: $hall, text: we go on}, reply: final}
  - {at: 45s, by: bob, do: send_message, with: {channel: $hall, text: and on}, reply: final}
