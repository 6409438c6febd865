# Right: an unsent write, which v0.2 sets aside as damaged after a rollback, returns with the next upgrade.
duration: 40s
charters: [{space: project, version: 1}]
placements: [{space: project, on: [beacons]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 6, later: [v0.2, "6"], all: true}
  - {name: beacons, count: 3, beacon: true}
waive: [{checker: linearizability, why: the story makes no quorum read}]
faults: [{kind: partition, groups: [bob], begin: 11s, end: 14s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: ann, do: upgrade_space}
  - {at: 9s, by: bob, do: send_message, with: {channel: $hall, text: long before the rollback}}
  - {at: 12s, by: bob, do: send_message, with: {channel: $hall, text: just before the rollback}}
  - {at: 13s, by: bob, do: crash}
  - {at: 15s, by: bob, do: restart}
  - {at: 25s, by: bob, do: crash}
  - {at: 26s, by: bob, do: restart}
assert: [{groups: [ann, bob], view: view_channel, with: {channel: $hall}, contains_text: just before the rollback}]
