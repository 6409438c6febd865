# Bob sends Ann 760 kB while he speaks to her, over a long path with loss. Any bytes serve as sound and photo, and those of a release never change.
duration: 20s
network: {latency: 120ms, loss: 0.02, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
node: {receipts: 1}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: create_room, with: {title: Hall, kind: private, channel: $hall}, as: room}
  - {at: 4s, by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {at: 5s, by: ann, do: register_device, with: {name: desk}}
  - {at: 5s, by: bob, do: register_device, with: {name: phone}}
  - {at: 6s, by: ann, do: start_call, with: {room: $room, title: Monday}, as: call}
  - {at: 7s, by: ann, do: join_call, with: {call: $call}}
  - {at: 7s, by: bob, do: join_call, with: {call: $call}}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: photo}, as: message}
  - {at: 9s, by: ann, do: play_call, with: {call: $call}}
  - {at: 10s, by: bob, do: speak, with: {call: $call, audio: {path: ../../../internal/repotest/release/testdata/v0.6/files/tab.lgoslife}}}
  - at: 11s
    by: bob
    do: add_attachment
    with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: ../../../internal/repotest/release/testdata/v0.3/files/agent.wasm.gz}}
    reply: durable
assert:
  - {metric: audio late, below: 5%}
  - {metric: audio frames played, above: 300}
