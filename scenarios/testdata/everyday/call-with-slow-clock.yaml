# Two people who talk in a call see each other in it, though one computer's clock is an hour behind.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
faults:
  - {kind: clock-jump, groups: [bob], begin: 1s, end: 2s, least: 60m, most: 61m, back: 1}
steps:
  - {by: ann, do: create_channel, with: {name: side}, as: side}
  - {by: ann, do: create_room, with: {title: Side, kind: team, channel: $side}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: start_call, with: {room: $room, title: Weekly}, as: call}
  - {by: ann, do: join_call, with: {call: $call}}
  - {at: 12s, by: bob, do: join_call, with: {call: $call}}
assert:
  - {at: 11s, groups: [bob], view: view_call, with: {call: $call}, field: status, one_of: [ringing, active]}
  - {at: 20s, groups: [ann, bob], view: view_call, with: {call: $call}, field: participants.count, equals: 2}
