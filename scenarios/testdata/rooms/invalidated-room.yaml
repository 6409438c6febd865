# Ann's offline laptop removes Dan, who has meanwhile made a room. Bob's message stays in its channel, and he is told of his call.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {at: 3s, by: ann, do: cut}
  - {by: dan, do: create_channel, with: {name: side}, as: c}
  - {by: dan, do: create_room, with: {title: Side, kind: private, channel: $c}, as: r}
  - {by: dan, do: add_room_member, with: {room: $r, user: $bob}}
  - {by: bob, do: view_room, with: {room: $r}}
  - {by: bob, do: send_message, with: {channel: $c, text: my plan}, reply: durable}
  - {by: bob, do: start_call, with: {room: $r, title: Daily}, reply: durable}
  - {at: 14s, by: ann, do: revoke, with: {who: dan}}
  - {do: heal}
assert:
  - {groups: [bob], view: view_channel, with: {channel: $c}, field: messages.text, equals: [my plan]}
  - {groups: [bob], view: view_invalidated, field: 'writes[reason=room].kind', equals: start_call}
  - {groups: [ann, cat], query: 'Message | count', equals: 0}
