# 400 kB take 56 s at 64 kbit/s, where one chunk outlasts the least timeout. Four hosts have the file.
duration: 90s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: phone, count: 1, role: member, down: 64 kbit/s}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}, as: photo, reply: durable}
  - {at: 10s, by: phone, do: fetch_attachment, with: {attachment: $photo}, as: fetch}
assert: [{at: 82s, step: fetch, field: state, equals: done}]
