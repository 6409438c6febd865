# Right: a newcomer's message in a room is final, although the room's members wrote what it will never read.
duration: 20s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, sealed: joined}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: lobby}, as: lobby}
  - {by: ann, do: send_message, with: {channel: $lobby, text: before Bob came}, as: early}
  - {by: ann, do: add_reaction, with: {message: $early, emoji: x}}
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Plans, kind: team, channel: $hall}, as: room}
  - {at: 6s, by: ann, do: grant, with: {who: bob, role: member}}
  - {at: 7s, by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 12s, by: bob, do: send_message, with: {channel: $hall, text: glad to be here}, reply: final}
