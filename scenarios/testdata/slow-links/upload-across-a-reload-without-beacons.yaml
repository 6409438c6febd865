# Three quarters of 2 MB have reached one neighbour when the author closes its tab. Later it sends only the rest.
duration: 80s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
groups:
  - {name: ann, count: 1, role: owner, up: 512 kbit/s}
  - {name: others, count: 8, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: accepted}
  - {at: 30s, by: ann, do: crash}
  - {at: 45s, by: ann, do: restart}
  - {at: 70s, by: ann, do: view_storage, as: storage}
assert:
  - {metric: bytes sent, groups: [ann], from: 45s, to: 80s, below: 1MB}
  - {step: storage, field: content.undurable, equals: 0}
