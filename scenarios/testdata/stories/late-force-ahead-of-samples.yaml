# Right: a force that comes too late leaves the placement alone, also if it follows a Byzantine write that no sample has found yet.
duration: 40s
sample: 39s
placements: [{space: project, on: [old], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: mallory, count: 1, role: member, liar: {kind: rule-breaker}}
  - {name: old, count: 1, beacon: true}
  - {name: new, count: 1, beacon: true}
faults:
  - {kind: stalled-disk, groups: [ann], begin: 14s, end: 25s}
  - {kind: partition, groups: [new], begin: 20s, end: 35s}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: hello}}
  - {at: 15s, by: ann, do: force_checkpoint, with: {beacons: [new]}, reply: any}
  - {at: 17s, by: bob, do: send_message, with: {channel: $hall, text: the old server goes on}, reply: final}
  - {at: 28s, by: ann, do: send_message, with: {channel: $hall, text: it still counts}, reply: durable}
