# After a rollback, Bob's release refuses the upgrade and his own writes that follow it, so his next write cannot follow them.
duration: 25s
charters: [{space: project, version: 1}]
placements: [{space: project, on: [beacons]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 6, later: [5], all: true}
  - {name: beacons, count: 3, beacon: true}
waive: [{checker: linearizability, why: the story makes no quorum read}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 4s, by: ann, do: upgrade_space}
  - {at: 9s, by: bob, do: send_message, with: {channel: $hall, text: before the rollback}}
  - {at: 13s, by: bob, do: crash}
  - {at: 15s, by: bob, do: restart}
  - {at: 18s, by: bob, do: send_message, with: {channel: $hall, text: after the rollback}}
