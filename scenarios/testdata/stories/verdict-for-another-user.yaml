# Right: a message that its room invalidates gets that verdict once its author has signed in again.
duration: 30s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: partition, groups: [bob], begin: 7s, end: 14s}]
steps:
  - {by: ann, do: create_channel, with: {name: den}, as: den}
  - {by: ann, do: create_room, with: {title: Den, kind: private, channel: $den}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {at: 8s, by: ann, do: remove_room_member, with: {room: $room, user: $bob}}
  - {at: 9s, by: bob, do: send_message, with: {channel: $den, text: Still here}, reply: [final, invalidated]} # kept checks which
  - {at: 10s, by: bob, do: sign_in, with: {seed: cat}}
  - {at: 28s, by: bob, do: sign_in, with: {seed: bob}}
