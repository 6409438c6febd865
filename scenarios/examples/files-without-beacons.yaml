# Without beacons, two neighbours keep a file. A node of release 4 gets it only from a device that has announced a copy.
about: Ann's file survives her restart, reaches an older node, and can still be fetched once she has gone.
duration: 100s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: old, count: 1, role: member, kernel: 4}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 6, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: Plans, kind: guild, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $old}}
  - {by: ann, do: register_device, with: {name: desktop}}
  - {by: old, do: register_device, with: {name: tablet}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: offer_file, with: {room: $room, name: agenda, data: {path: offices.csv}}, as: agenda, reply: durable}
  - {by: ann, do: offer_file, with: {room: $room, name: budget, data: 62756467657420666f7220746865207472697020}, as: budget, reply: durable}
  - {by: old, do: offer_file, with: {room: $room, name: minutes, data: 6d696e75746573206f66204d6f6e646179}, as: minutes}
  - {by: ann, do: send_message, with: {channel: $channel, text: the route}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: route, media_type: text/plain, data: 6e6f72746820747261696c}, as: route, reply: durable}
  - {at: 17s, by: ann, do: crash, with: {power: true}}
  - {by: ann, do: restart}
  - {at: 50s, by: old, do: fetch_file, with: {file: $agenda}}
  - {by: bob, do: fetch_file, with: {file: $minutes}, as: fetched}
  - {at: 60s, by: ann, do: crash}
  - {at: 80s, by: bob, do: fetch_file, with: {file: $budget}}
  - {by: bob, do: fetch_attachment, with: {attachment: $route}}
assert:
  - {step: fetched, field: data, equals: minutes of Monday}
  - {metric: files fetched, equals: 4}
