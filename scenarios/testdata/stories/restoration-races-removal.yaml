# Right: Bob's thread stays deleted. His removal invalidates its restoration, which only the room's members can tell.
duration: 25s
groups:
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 6, role: owner}
faults: [{kind: partition, groups: [bob], begin: 9s, end: 13s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: Plans, kind: private, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 6s, by: bob, do: create_thread, with: {channel: $channel, title: Details of the trip}, as: thread}
  - {by: bob, do: graph_delete, with: {element: $thread}}
  - {at: 10s, by: ann, do: remove_room_member, with: {room: $room, user: bob}}
  - {at: 11s, by: bob, do: restore_element, with: {element: $thread}}
