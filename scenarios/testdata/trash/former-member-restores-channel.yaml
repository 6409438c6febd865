# Right: a former member restores a channel, in which a message was deleted after she had left. The lists come to rest, and only that message is erased.
duration: 130s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 30s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: board}, as: c}
  - {by: bob, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: bob, do: add_room_member, with: {room: $room, user: ann}}
  - {at: 5s, by: bob, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m}
  - {by: bob, do: send_message, with: {channel: $c, text: the terms of the merger}}
  - {at: 8s, by: ann, do: remove_room_member, with: {room: $room, user: ann}, reply: final}
  - {at: 12s, by: bob, do: delete_message, with: {message: $m}}
  - {at: 15s, by: ann, do: graph_delete, with: {element: $c}}
  - {at: 20s, by: ann, do: restore_element, with: {element: $c}, reply: final}
  - {at: 100s, by: bob, do: view_storage, as: disk}
assert:
  - {step: disk, field: erased, equals: 1}
  - {groups: [bob], view: view_channel, with: {channel: $c}, field: messages.text, equals: [the terms of the merger]}
