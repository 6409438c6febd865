about: Bob's release is below the minimum. Just after he counts as gone, he speaks to Ann, who still has a link to him.
duration: 10s
durable: 0.8
durable_why: Bob counts as gone before his last write, which only keeps his host busy, is durable
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, kernel: 4}
  - {name: deployed, count: 2, role: member}
rollout:
  groups: [deployed]
  publish: [{at: 1s, release: "5"}, {at: 8s, minimum: 5}]
steps:
  - {by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {by: ann, do: create_room, with: {title: Talk, kind: guild, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {by: ann, do: start_call, with: {room: $room, title: Daily}, as: call}
  - {at: 6s, by: ann, do: register_device, with: {name: desktop}}
  - {at: 6s, by: bob, do: register_device, with: {name: phone}}
  - {at: 7s, by: ann, do: join_call, with: {call: $call}}
  - {at: 7s, by: bob, do: join_call, with: {call: $call}}
  - {at: 8s, by: ann, do: listen, with: {call: $call}}
  - {at: 8s, by: ann, do: play_call, with: {call: $call}}
  - {at: 9s, by: bob, do: speak, with: {call: $call, audio: a1b2c3d4}}
  - {at: 9999999us, by: bob, do: create_channel, with: {name: busy}, reply: any}
  - {at: 9999999us, by: bob, do: speak, with: {call: $call, audio: e5f6a7b8}, reply: any}
