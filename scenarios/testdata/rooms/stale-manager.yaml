# Dan has left his room for good, by a checkpoint. A stale tab of his can no longer remove a member, add one, or delete the room.
duration: 35s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {by: dan, do: create_channel, with: {name: side}, as: c}
  - {by: dan, do: create_room, with: {title: Side, kind: private, channel: $c}, as: r, reply: final}
  - {by: dan, do: add_room_member, with: {room: $r, user: $bob}, reply: final}
  - {at: 8s, by: cat, do: cut}
  - {by: cat, do: sign_in, with: {seed: dan}}
  - {by: dan, do: remove_room_member, with: {room: $r, user: $dan}, reply: final}
  - {at: 18s, by: cat, do: remove_room_member, with: {room: $r, user: $bob}, reply: invalidated}
  - {by: cat, do: add_room_member, with: {room: $r, user: $ann}, reply: invalidated}
  - {by: cat, do: delete_room, with: {room: $r}, reply: invalidated}
  - {at: 22s, do: heal}
assert:
  - {groups: [bob], view: view_room, with: {room: $r}, field: members, equals: [bob]}
