# Right: the channel of an invalidated room is open, so a link from it into another room is for that room's members.
duration: 25s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
faults: [{kind: partition, groups: [bob], begin: 8s, end: 12s}]
steps:
  - {by: bob, do: create_channel, with: {name: nook}, as: nook}
  - {by: ann, do: create_channel, with: {name: den}, as: den}
  - {by: ann, do: create_room, with: {title: Den, kind: team, channel: $den}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: ann, do: send_message, with: {channel: $den, text: For members}, as: message}
  - {at: 10s, by: bob, do: create_room, with: {title: Nook, kind: team, channel: $nook}}
  - {at: 10s, by: ann, do: revoke, with: {who: bob}}
  - {at: 20s, by: ann, do: add_link, with: {from: $nook, to: $message, label: see also}}
