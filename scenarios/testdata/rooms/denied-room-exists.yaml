# create_room either makes a room with its title, or is denied and makes none.
duration: 20s
charters: [{space: project, quota: 700}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: board}, as: c}
  - {by: bob, do: create_room, with: {title: Board, kind: private, channel: $c}, reply: rights}
  - {by: bob, do: create_channel, with: {name: next}, reply: durable}
assert:
  - {name: no-untitled-room, groups: [bob], view: view_rooms, field: total, equals: 0}
