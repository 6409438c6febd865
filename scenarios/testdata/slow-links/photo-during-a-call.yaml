# Bob sends Ann a photo while he speaks to her, over 240 ms with 2 % loss. On the call's own connection, each chunk would hold up his voice
# for round trips. The photo must still arrive.
duration: 35s
network: {latency: 120ms, loss: 0.02, congestion: true, granularity: packets, up: 100 Mbit/s, down: 100 Mbit/s}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
node: {receipts: 1}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: create_room, with: {title: Hall, kind: private, channel: $hall}, as: room}
  - {at: 4s, by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {at: 5s, by: ann, do: register_device, with: {name: desk}}
  - {at: 5s, by: bob, do: register_device, with: {name: phone}}
  - {at: 6s, by: ann, do: start_call, with: {room: $room, title: Monday}, as: call}
  - {at: 8s, by: ann, do: join_call, with: {call: $call}}
  - {at: 8s, by: bob, do: join_call, with: {call: $call}}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: photo}, as: message}
  - {at: 9s, by: ann, do: play_call, with: {call: $call}}
  - {at: 10s, by: bob, do: speak, with: {call: $call, audio: {path: 10s.bin}}}
  - {at: 12s, by: bob, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}, reply: durable}
  - {at: 20s, by: bob, do: speak, with: {call: $call, audio: {path: 10s.bin}}}
assert:
  - {metric: audio lost, below: 5%}
  - {metric: audio late, below: 5%}
  - {metric: audio frames played, above: 900}
  - {metric: time to durable p100, below: 30s}
