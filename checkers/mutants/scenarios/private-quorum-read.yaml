about: Ann asks the beacons for an element that they can read, and for one of a private room.
duration: 8s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: beacons, count: 3, beacon: true}
placements: [{space: project, "on": [beacons]}]
steps:
  - {by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {by: ann, do: create_room, with: {title: Talk, kind: private, channel: $channel}, as: room}
  - {by: ann, do: start_call, with: {room: $room, title: Daily}, as: call}
  - {at: 5s, by: ann, do: view_quorum, with: {element: $channel}}
  - {at: 6s, by: ann, do: view_quorum, with: {element: $call}, reply: any}
