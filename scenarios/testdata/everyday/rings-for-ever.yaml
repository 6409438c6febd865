# A call whose starter crashed before joining has stopped ringing two minutes later.
duration: 130s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: bob, do: create_channel, with: {name: side}, as: side}
  - {by: bob, do: create_room, with: {title: Side, kind: private, channel: $side}, as: room}
  - {by: bob, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: bob, do: start_call, with: {room: $room, title: Call}, as: call}
  - {by: bob, do: crash}
assert:
  - {at: 110s, groups: [cat], view: view_call, with: {call: $call}, field: status, equals: ringing}
  - {at: 126s, groups: [cat], view: view_call, with: {call: $call}, field: status, equals: ended}
