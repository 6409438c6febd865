# Bob leaves a room, and then the space, each time on a device that lacks a durable message of his. Ann then revokes and admits him.
duration: 45s
network: {latency: 20ms}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 5s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {at: 7s, by: ann, do: create_room, with: {title: Hall, kind: private, channel: $hall}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 20s, by: phone, do: cut}
  - {at: 20.1s, by: bob, do: send_message, with: {channel: $hall, text: the keys are in my desk}, reply: durable}
  - {at: 21.5s, by: phone, do: remove_room_member, with: {room: $room, user: bob}, reply: final}
  - {at: 21.6s, do: heal}
  - {at: 28s, by: bob, do: cut}
  - {at: 28.1s, by: phone, do: create_channel, with: {name: handover}, reply: durable}
  - {at: 29.5s, by: bob, do: revoke, with: {who: bob}, reply: final}
  - {at: 29.6s, do: heal}
  - {at: 38s, by: ann, do: revoke, with: {who: bob}}
  - {by: ann, do: grant, with: {who: bob, role: member}}
