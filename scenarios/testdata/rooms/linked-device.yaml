# Bob's phone reads and writes in his private room, and manages it. Once he has removed the phone, only his tablet reads on.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
  - {name: phone, count: 1}
  - {name: tablet, count: 1}
  - {name: helper, count: 1}
steps:
  - {by: bob, do: create_channel, with: {name: side}, as: c}
  - {by: bob, do: create_room, with: {title: Side, kind: private, channel: $c}, as: r}
  - {by: bob, do: send_message, with: {channel: $c, text: before the link}}
  - {by: bob, do: delegate, with: {who: helper, role: member}}
  - {by: bob, do: delegate, with: {who: [phone, tablet], role: member, device: true}}
  - {by: phone, do: accept_link, with: {user: bob}}
  - {by: tablet, do: accept_link, with: {user: bob}}
  - {by: helper, do: send_message, with: {channel: $c, text: not a device}, reply: private}
  - {at: 14s, by: phone, do: send_message, with: {channel: $c, text: from my pocket}}
  - {by: phone, do: add_room_member, with: {room: $r, user: $cat}}
  - {by: bob, do: add_room_member, with: {room: $r, user: $phone}, reply: app-rule}
  - {at: 21s, by: bob, do: recall, with: {who: phone}}
  - {by: cat, do: send_message, with: {channel: $c, text: after the link}}
assert:
  - {at: 20s, groups: [phone], view: view_room, with: {room: $r}, field: messages.text, equals: [before the link, from my pocket]}
  - {at: 20s, groups: [phone], view: view_room, with: {room: $r}, field: title, equals: Side}
  - {groups: [bob, cat, tablet], view: view_room, with: {room: $r}, field: messages.author, equals: [bob, bob, cat]}
  - {groups: [bob, cat], view: view_room, with: {room: $r}, field: members, equals: [bob, cat]}
  - {groups: [phone, helper], query: 'Message[text~"after the link"] | count', equals: 0}
  - {groups: [helper], query: 'Message | count', equals: 0}
