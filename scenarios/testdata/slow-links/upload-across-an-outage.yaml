# Three quarters of 2 MB have reached one beacon when the author is cut off. Afterwards it sends only the rest.
duration: 80s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, up: 512 kbit/s}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: accepted}
  - {at: 30s, by: ann, do: cut}
  - {at: 50s, do: heal}
  - {at: 78s, by: ann, do: view_storage, as: storage}
assert:
  - {metric: bytes sent, groups: [ann], from: 50s, to: 80s, below: 1MB}
  - {step: storage, field: content.undurable, equals: 0}
