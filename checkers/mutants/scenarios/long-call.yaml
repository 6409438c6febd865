about: Bob's tab crashes in a call and does not join again. Ann stays for minutes, and watches the call.
duration: 4m
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 1, role: member}
faults: [{kind: tab-crash, groups: [bob], begin: 11s, end: 14s}]
steps:
  - {by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {by: ann, do: create_room, with: {title: Talk, kind: guild, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: start_call, with: {room: $room, title: Daily}, as: call}
  - {by: ann, do: join_call, with: {call: $call}}
  - {by: bob, do: join_call, with: {call: $call}}
  - {at: 20s, by: ann, do: view_call, with: {call: $call, subscribe: true}}
  # Another user's removal is no excuse for Ann's absence.
  - {at: 30s, by: ann, do: add_room_member, with: {room: $room, user: $rest}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: $rest}}
  - {by: ann, do: add_room_member, with: {room: $room, user: $rest}}
  - {at: 230s, by: ann, do: view_room, with: {room: $room}}
assert:
  - {at: 170s, view: view_call, with: {call: $call}, field: participants.device, equals: [desk, phone]}
  - {at: 191s, groups: [ann], view: view_call, with: {call: $call, subscribe: true}, field: participants.device, equals: [desk]}
  - {view: view_call, with: {call: $call}, field: participants.device, equals: [desk]}
