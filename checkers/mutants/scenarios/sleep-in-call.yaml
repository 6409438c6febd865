about: Ann's laptop sleeps in a call until her lease and that of Bob, whose tab has crashed, have run out.
duration: 4m
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 1, role: member}
faults:
  - {kind: tab-crash, groups: [bob], begin: 11s, end: 14s}
  - {kind: sleep, groups: [ann], begin: 20s, end: 220s, least: 200s}
steps:
  - {by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {by: ann, do: create_room, with: {title: Talk, kind: guild, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: start_call, with: {room: $room, title: Daily}, as: call}
  - {by: ann, do: join_call, with: {call: $call}}
  - {by: bob, do: join_call, with: {call: $call}}
assert:
  - {at: 222s, groups: [ann], view: view_call, with: {call: $call, subscribe: true}, field: participants.device, equals: [desk]}
  - {at: 235s, view: view_call, with: {call: $call}, field: participants.device, equals: [desk]}
