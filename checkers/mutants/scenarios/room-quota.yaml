about: Each removal from a private room makes Bob share a new key. His quota must pay for his messages alone, and then run out.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
spaces: [team]
charters: [{space: team, quota: 1600}]
steps:
  - {by: ann, do: create_channel, with: {name: pay}, as: pay}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $pay}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $cat}}
  - {by: bob, do: send_message, with: {channel: $pay, text: one}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $cat}}
  - {by: bob, do: send_message, with: {channel: $pay, text: two}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $cat}}
  - {by: bob, do: send_message, with: {channel: $pay, text: three}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $cat}}
  - {by: bob, do: send_message, with: {channel: $pay, text: four}}
  - {by: bob, do: send_message, with: {channel: $pay, text: five}, reply: rights}
assert:
  - {groups: [ann, bob], view: view_channel, with: {channel: $pay}, field: count, equals: 4}
