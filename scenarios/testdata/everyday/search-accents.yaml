# A search by words finds "Отчёт" by "отчет", and "café" by "cafe".
duration: 20s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: side}, as: side}
  - {by: ann, do: create_room, with: {title: Side, kind: guild, channel: $side}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: bob, do: send_message, with: {channel: $side, text: Отчёт готов}}
  - {by: bob, do: send_message, with: {channel: $side, text: Meet at the café}}
  - {at: 9s, by: ann, do: run_agent, with: {agent: roomsearch, args: {phrase: отчет}}}
assert:
  - {groups: [ann], view: view_rooms, field: search.hits.count, equals: 1}
  - {groups: [ann], query: 'Message[text@"cafe"] | count', equals: 1}
