# Ann's offline laptop removes Bob from a room. His final message and his final addition of Cat stay. His later ones do not count.
duration: 40s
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
  - {by: ann, do: create_channel, with: {name: plans}, as: c}
  - {by: ann, do: create_room, with: {title: Plans, kind: team, channel: $c}, as: r}
  - {by: ann, do: add_room_member, with: {room: $r, user: $bob}, reply: final}
  - {at: 8s, by: ann, do: cut}
  - {by: bob, do: view_room, with: {room: $r}}
  - {by: bob, do: send_message, with: {channel: $c, text: my plan}, reply: final}
  - {by: bob, do: add_room_member, with: {room: $r, user: $cat}, reply: final}
  - {at: 15s, by: ann, do: remove_room_member, with: {room: $r, user: $bob}, reply: final}
  - {by: bob, do: cut}
  - {by: ann, do: heal}
  - {at: 28s, by: bob, do: send_message, with: {channel: $c, text: too late}, reply: invalidated}
  - {by: bob, do: add_room_member, with: {room: $r, user: $dan}, reply: invalidated}
  - {at: 30s, do: heal}
assert:
  - {groups: [ann, cat], view: view_room, with: {room: $r}, field: messages.text, equals: [my plan]}
  - {groups: [ann, cat], view: view_room, with: {room: $r}, field: members, equals: [ann, cat]}
