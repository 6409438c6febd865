# A policy that permits a private room permits the operation with its title too.
duration: 20s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: grant, with: {who: bob, role: member, policy: [{kinds: [create_channel, create_room], types: [Channel, Room, talks_in]}]}}
  - {by: bob, do: create_channel, with: {name: one}, as: one}
  - {by: bob, do: create_room, with: {title: Side, kind: private, channel: $one}, reply: durable}
assert:
  - {groups: [bob], view: view_rooms, field: rooms.title, equals: [Side]}
  - {query: 'Room | count', equals: 1}
