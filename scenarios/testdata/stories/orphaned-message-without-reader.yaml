# Right: a final message in an invalidated room is not lost just because its last reader has left the space.
duration: 30s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: partition, groups: [bob, cat], begin: 4s, end: 15s}]
steps:
  - {at: 5s, by: ann, do: revoke, with: {who: bob}, reply: final}
  - {at: 8s, by: bob, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: create_room, with: {channel: $hall, kind: private, title: plans}, as: room}
  - {by: bob, do: add_room_member, with: {room: $room, user: cat}}
  - {at: 11s, by: cat, do: send_message, with: {channel: $hall, text: still here}, reply: final}
  - {at: 25s, by: ann, do: revoke, with: {who: cat}, reply: final}
