# Right: Ann is not shown what Bob writes after she has left the channel's second room.
duration: 20s
groups:
  - {name: owner, count: 1, role: owner}
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: plans}, as: channel}
  - {by: ann, do: create_room, with: {title: First, kind: private, channel: $channel}, as: first}
  - {by: ann, do: delete_room, with: {room: $first}}
  - {by: ann, do: create_room, with: {title: Second, kind: private, channel: $channel}, as: second}
  - {by: ann, do: add_room_member, with: {room: $second, user: bob}}
  - {at: 8s, by: ann, do: remove_room_member, with: {room: $second, user: ann}}
  - {at: 12s, by: bob, do: send_message, with: {channel: $channel, text: lunch at noon}}
