about: Bob asks the beacons for an element of a private room, whose creation is durable but has not reached him.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: beacons, count: 3, beacon: true}
placements: [{space: project, "on": [beacons]}]
work:
  - {kind: broadcasts, groups: [ann], operations: 60, bytes: 20000, begin: 3s, every: 10ms} # Bob catches up on these first
faults:
  - {kind: offline, groups: [bob], begin: 3s, end: 7s}
steps:
  - {by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {by: ann, do: create_room, with: {title: Talk, kind: private, channel: $channel}, as: room}
  - {at: 4s, by: ann, do: start_call, with: {room: $room, title: Daily}, as: call}
  - {at: 7s, by: bob, do: view_quorum, with: {element: $call}, reply: any}
