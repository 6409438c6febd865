# Dan leaves his private room, and Bob, who has been in it longest, takes over. An admin deletes a room that all have left.
duration: 35s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: dan, do: create_channel, with: {name: side}, as: c}
  - {by: dan, do: create_room, with: {title: First title, kind: private, channel: $c}, as: r}
  - {by: dan, do: add_room_member, with: {room: $r, user: $bob}}
  - {by: dan, do: add_room_member, with: {room: $r, user: $cat}}
  - {by: bob, do: rename_room, with: {room: $r, title: Too early}, reply: app-rule}
  - {by: dan, do: remove_room_member, with: {room: $r, user: $dan}}
  - {by: cat, do: rename_room, with: {room: $r, title: Not hers}, reply: app-rule}
  - {by: cat, do: add_room_member, with: {room: $r, user: $ann}, reply: app-rule}
  - {by: dan, do: delete_room, with: {room: $r}, reply: app-rule}
  - {by: ann, do: delete_room, with: {room: $r}, reply: app-rule}
  - {by: bob, do: rename_room, with: {room: $r, title: Second title}}
  - {at: 18s, by: bob, do: add_room_member, with: {room: $r, user: $dan}}
  - {by: dan, do: remove_room_member, with: {room: $r, user: $bob}, reply: app-rule}
  - {by: bob, do: remove_room_member, with: {room: $r, user: $cat}}
  - {by: cat, do: create_channel, with: {name: old}, as: old}
  - {by: cat, do: create_room, with: {title: Old, kind: team, channel: $old}, as: empty}
  - {by: cat, do: remove_room_member, with: {room: $empty, user: $cat}}
  - {by: bob, do: delete_room, with: {room: $empty}, reply: app-rule}
  - {by: ann, do: delete_room, with: {room: $empty}}
assert:
  - {at: 17s, groups: [ann, dan], query: '*[*~"Second"] | count', equals: 0}
  - {groups: [bob, dan], view: view_room, with: {room: $r}, field: members, equals: [bob, dan]}
  - {groups: [bob, dan], view: view_room, with: {room: $r}, field: manager, equals: bob}
  - {groups: [bob, dan], view: view_rooms, field: rooms.title, equals: [Second title]}
  - {groups: [ann], query: '*[*~"title"] | count', equals: 0}
  - {query: 'Room | count', equals: 1}
