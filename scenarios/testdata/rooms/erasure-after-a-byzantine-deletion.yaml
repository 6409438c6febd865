# Right: a Byzantine member comes to manage Ann's room and deletes it. Ann erases her text in it, so it returns without her message.
duration: 30s
groups:
  - {name: owner, count: 1, role: owner}
  - {name: ann, count: 1, role: member}
  - {name: eve, count: 1, role: member, liar: {kind: rule-breaker, app: learn}}
  - {name: beacons, count: 3, beacon: true}
placements:
  - {space: project, on: [beacons]}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: Trip, kind: private, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: eve}}
  - {by: ann, do: add_room_member, with: {room: $room, user: owner}}
  - {by: ann, do: send_message, with: {channel: $channel, text: lunch at noon}}
  - {at: 8s, by: ann, do: remove_room_member, with: {room: $room, user: ann}}
  - {at: 12s, by: eve, do: delete_room, with: {room: $room}}
  - {at: 15s, by: ann, do: erase_text, with: {element: $room}}
  - {at: 22s, by: ann, do: restore_element, with: {element: $room}}
