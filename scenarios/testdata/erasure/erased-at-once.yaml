# An author has a message of a private room erased at once, with its edit and its file. Nobody else can ask for that.
duration: 30s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: board}, as: c}
  - {by: ann, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 5s, by: bob, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m}
  - {by: bob, do: edit_message, with: {message: $m, text: "my password is hunter2, really"}}
  - {by: bob, do: add_attachment, with: {message: $m, name: hunter2.txt, media_type: text/plain, data: $0x68756e74657232}, reply: durable}
  - {by: bob, do: erase_text, with: {element: $m}, reply: no-change}
  - {by: bob, do: delete_message, with: {message: $m}}
  - {at: 9s, by: ann, do: erase_text, with: {element: $m}, reply: no-change}
  - {at: 10s, by: bob, do: erase_text, with: {element: $m}, reply: final}
  - {by: bob, do: restore_element, with: {element: $m}, reply: not-found}
  - {at: 25s, by: bob, do: view_storage, as: author}
  - {by: eve, do: view_storage, as: outsider}
assert:
  - {name: erased-unread, step: outsider, field: erased, equals: 5}
  - {name: file-gone, step: author, field: content, equals: {own: 0, kept: 0, cached: 0, released: 0, undurable: 0}}
  - {name: left-the-trash, groups: [ann, bob], view: view_trash, field: total, equals: 0}
