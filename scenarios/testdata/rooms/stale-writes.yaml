# Bob is removed from a private room and from a guild room. What his stale tab writes in either is invalidated, and he is told.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: side}, as: side}
  - {by: ann, do: create_room, with: {title: Side, kind: private, channel: $side}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Hall, kind: guild, channel: $hall}, as: guild}
  - {by: bob, do: add_room_member, with: {room: $guild, user: $bob}}
  - {by: bob, do: send_message, with: {channel: $side, text: in time}}
  - {by: bob, do: send_message, with: {channel: $hall, text: hello}, as: hello}
  - {at: 12s, by: bob, do: cut}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: remove_room_member, with: {room: $guild, user: $bob}}
  - {by: bob, do: send_message, with: {channel: $side, text: too late}}
  - {by: bob, do: edit_message, with: {message: $hello, text: too late}}
  - {by: bob, do: start_call, with: {room: $guild, title: too late}}
  - {by: bob, do: remove_room_member, with: {room: $guild, user: $bob}}
  - {by: bob, do: add_room_member, with: {room: $guild, user: $bob}}
  - {at: 20s, do: heal}
  - {at: 27s, by: bob, do: send_message, with: {channel: $hall, text: still here}, reply: private}
  - {by: bob, do: send_message, with: {channel: $side, text: still here}, reply: private}
  - {by: bob, do: add_room_member, with: {room: $guild, user: $bob}, reply: app-rule}
assert:
  - {groups: [ann, bob], query: '*[*~"too late"] | count', equals: 0}
  - {groups: [ann], view: view_room, with: {room: $room}, field: messages.text, equals: [in time]}
  - {view: view_room, with: {room: $guild}, field: messages.text, equals: [hello]}
  - {view: view_room, with: {room: $guild}, field: member_count, equals: 1}
  - {groups: [bob], view: view_invalidated, field: writes.reason, equals: [room, room, room, room]}
