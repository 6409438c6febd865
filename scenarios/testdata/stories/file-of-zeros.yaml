# Right: the zeros in a frame's unset fields are not taken for the plaintext of a file of zeros.
duration: 8s
network: {latency: 25ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: a silent recording}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: silence.raw, media_type: audio/pcm, data: {path: silence.raw}}, reply: durable}
