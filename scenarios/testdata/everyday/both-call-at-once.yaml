# Two people who call each other at the same moment end up in one call.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: side}, as: side}
  - {by: ann, do: create_room, with: {title: Side, kind: private, channel: $side}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {at: 9s, by: ann, do: start_call, with: {room: $room, title: Call}, as: hers}
  - {at: 9s, by: bob, do: start_call, with: {room: $room, title: Call}, as: his}
  - {at: 10s, by: ann, do: join_call, with: {call: $hers}}
  - {at: 10s, by: bob, do: join_call, with: {call: $his}}
  - {at: 21s, by: bob, do: leave_call, with: {call: $hers}}
  - {by: bob, do: start_call, with: {room: $room, title: Another}}
assert:
  - {at: 20s, groups: [ann, bob], view: view_room, with: {room: $room}, field: active_calls, equals: 1}
  - {at: 20s, groups: [ann, bob], view: view_call, with: {call: $hers}, field: participants.count, equals: 2}
  - {at: 20s, groups: [ann, bob], view: view_call, with: {call: $his}, field: participants.count, equals: 2}
  - {name: left-under-the-other-id, groups: [ann, bob], view: view_call, with: {call: $his}, field: participants.count, equals: 1}
  - {name: a-later-call-is-another, groups: [ann, bob], view: view_room, with: {room: $room}, field: calls.count, equals: 2}
