# Dan leaves the space and is let in again. He is no longer in his room, which Bob now manages, until Bob adds him.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: dan, do: create_channel, with: {name: side}, as: c}
  - {by: dan, do: create_room, with: {title: Side, kind: private, channel: $c}, as: r}
  - {by: dan, do: add_room_member, with: {room: $r, user: $bob}}
  - {by: dan, do: revoke, with: {who: dan}}
  - {by: ann, do: grant, with: {who: dan, role: member}}
  - {by: bob, do: send_message, with: {channel: $c, text: without Dan}}
  - {by: dan, do: add_room_member, with: {room: $r, user: $dan}, reply: app-rule}
  - {at: 18s, by: bob, do: add_room_member, with: {room: $r, user: $dan}}
assert:
  - {at: 17s, groups: [dan], query: 'Message | count', equals: 0}
  - {groups: [bob, dan], view: view_room, with: {room: $r}, field: members, equals: [bob, dan]}
  - {groups: [bob, dan], view: view_room, with: {room: $r}, field: messages.text, equals: [without Dan]}
