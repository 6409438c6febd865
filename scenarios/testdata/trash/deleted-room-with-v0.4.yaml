# Right: Bob's v0.4 cancels each erasure of a deleted room's messages. Ann's node gives way, so the checkpoints come to rest.
duration: 170s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, build: v0.4, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: board}, as: c}
  - {by: ann, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: ann, do: send_message, with: {channel: $c, text: my password is hunter2}}
  - {at: 6s, by: bob, do: send_message, with: {channel: $c, text: the terms of the merger}}
  - {at: 10s, by: ann, do: delete_room, with: {room: $room}, reply: final}
  - {by: ann, do: send_message, with: {channel: $c, text: is anybody there}, reply: any}
  - {by: ann, do: view_trash}
  - {at: 18s, by: bob, do: view_channel, with: {channel: $c}}
  - {by: bob, do: view_hub}
  - {at: 165s, by: ann, do: view_finality, as: f}
assert:
  - {step: f, field: height, at_most: 12}
