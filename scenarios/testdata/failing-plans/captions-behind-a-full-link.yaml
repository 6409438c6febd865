# Broadcasts fill Bob's 64 kbit/s, so that Ann's dials to him time out. Cat is shown her two captions, and he is not
# (assertions/line-29).
duration: 60s
network: {latency: 25ms, congestion: true, transport: webrtc, up: 100 Mbit/s, down: 100 Mbit/s}
work: [{kind: broadcasts, groups: [rest], begin: 10s, every: 500ms, operations: 80, bytes: 8000}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, up: 64 kbit/s, down: 64 kbit/s}
  - {name: cat, count: 1, role: member}
  - {name: rest, count: 7, role: member}
  - {name: signaling, count: 1, signaling: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_room, with: {title: Hall, kind: guild, channel: $hall}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: ann, do: register_device, with: {name: desk}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: start_call, with: {room: $room, title: Monday}, as: call}
  - {by: ann, do: join_call, with: {call: $call}}
  - {at: 12s, by: bob, do: join_call, with: {call: $call}}
  - {by: bob, do: play_call, with: {call: $call}}
  - {by: cat, do: add_room_member, with: {room: $room, user: $cat}}
  - {by: cat, do: register_device, with: {name: laptop}}
  - {by: cat, do: join_call, with: {call: $call}}
  - {by: cat, do: play_call, with: {call: $call}}
  - {at: 30s, by: ann, do: send_caption, with: {call: $call, text: good morning}}
  - {at: 35s, by: ann, do: send_caption, with: {call: $call, text: good morning again}}
assert:
  - {metric: captions shown, equals: 4}
