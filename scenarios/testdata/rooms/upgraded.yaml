# A room keeps its members and messages across an upgrade, also one who had been removed from the space and let in again.
duration: 45s
spaces: [club]
charters: [{space: club, version: 2}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: bob, do: create_channel, with: {name: side}, as: c}
  - {by: bob, do: create_room, with: {title: Side, kind: team, channel: $c}, as: r}
  - {by: bob, do: add_room_member, with: {room: $r, user: $cat}}
  - {by: cat, do: add_room_member, with: {room: $r, user: $dan}}
  - {by: cat, do: send_message, with: {channel: $c, text: one}}
  - {by: bob, do: remove_room_member, with: {room: $r, user: $cat}}
  - {by: ann, do: revoke, with: {who: dan}}
  - {by: ann, do: grant, with: {who: dan, role: member}}
  - {by: dan, do: send_message, with: {channel: $c, text: two}}
  - {at: 18s, by: ann, do: upgrade_space}
  - {at: 24s, by: dan, do: send_message, with: {channel: $c, text: three}}
  - {by: cat, do: send_message, with: {channel: $c, text: not hers}, reply: private}
  - {at: 30s, by: bob, do: remove_room_member, with: {room: $r, user: $bob}}
  - {by: dan, do: rename_room, with: {room: $r, title: Mine}}
assert:
  - {at: 23s, groups: [bob, dan], view: view_room, with: {room: $r}, field: members, equals: [bob, dan]}
  - {groups: [dan], view: view_room, with: {room: $r}, field: messages.text, equals: [one, two, three]}
  - {groups: [dan], view: view_room, with: {room: $r}, field: title, equals: Mine}
