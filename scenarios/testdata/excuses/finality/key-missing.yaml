# Bob's phone never gets the key of his removal from a room, since those who have it stay away. It cannot tell its message's fate.
duration: 25s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: server, count: 1, beacon: true}
faults: [{kind: offline, groups: [ann, bob], begin: 12s, lasting: true}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Plans, kind: team, channel: $hall}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}, reply: final}
  - {at: 6s, by: bob, do: cut, with: {from: [ann, cat, server]}}
  - {by: phone, do: cut, with: {from: [ann, cat, server]}}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 7s, by: ann, do: revoke, with: {who: cat}}
  - {by: ann, do: remove_room_member, with: {room: $room, user: bob}, reply: final}
  - {at: 9s, by: phone, do: accept_link, with: {user: bob}}
  - {at: 13s, do: heal}
  - {at: 20s, by: phone, do: send_message, with: {channel: $hall, text: who reviews the release notes}, reply: [final, any]}
