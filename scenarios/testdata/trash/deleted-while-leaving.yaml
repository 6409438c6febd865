# Right: Bob deletes two private messages and leaves before the second deletion is saved. Both are erased after the retention.
duration: 80s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 10s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: cat, do: create_channel, with: {name: board}, as: c}
  - {by: cat, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: cat, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 8s, by: bob, do: send_message, with: {channel: $c, text: my salary is too low}, as: a}
  - {by: bob, do: send_message, with: {channel: $c, text: my password is hunter2}, as: b, reply: final}
  - {at: 30s, by: bob, do: delete_message, with: {message: $a}}
  - {at: 30.7s, by: bob, do: delete_message, with: {message: $b}}
  - {at: 30.7s, by: bob, do: revoke, with: {who: bob}}
  - {at: 75s, by: cat, do: view_storage, as: disk}
assert:
  - {name: erased, step: disk, field: erased, at_least: 2}
