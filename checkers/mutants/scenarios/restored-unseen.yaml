about: Cat restores a private message after Ann has left the room, and returns after the retention without her disk.
duration: 130s
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 40s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: cat, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: cat, do: create_channel, with: {name: board}, as: c}
  - {by: cat, do: create_room, with: {title: Board, kind: private, channel: $c}, as: room}
  - {by: cat, do: add_room_member, with: {room: $room, user: ann}}
  - {at: 6s, by: cat, do: send_message, with: {channel: $c, text: the terms of the merger}, as: m, reply: final}
  - {at: 10s, by: cat, do: delete_message, with: {message: $m}}
  - {at: 14s, by: ann, do: remove_room_member, with: {room: $room, user: ann}, reply: final}
  - {at: 20s, by: cat, do: restore_element, with: {element: $m}, reply: final}
  - {at: 45s, by: cat, do: crash}
faults: [{kind: lost-disk, groups: [cat], begin: 100s, end: 110s}]
