# One copy of 2 MB takes the beacon 9 s, and six would take 52 s. The readers get it from the first of them that has it.
duration: 60s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers], beacons: 1}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: reader1, count: 1, role: member}
  - {name: reader2, count: 1, role: member}
  - {name: reader3, count: 1, role: member}
  - {name: reader4, count: 1, role: member}
  - {name: reader5, count: 1, role: member}
  - {name: reader6, count: 1, role: member}
  - {name: servers, count: 1, beacon: true, up: 2 Mbit/s}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: durable}
  - {at: 8s, by: ann, do: crash}
  - {at: 30s, by: reader1, do: fetch_attachment, with: {attachment: $photo}, as: fetch1}
  - {at: 30s, by: reader2, do: fetch_attachment, with: {attachment: $photo}, as: fetch2}
  - {at: 30s, by: reader3, do: fetch_attachment, with: {attachment: $photo}, as: fetch3}
  - {at: 30s, by: reader4, do: fetch_attachment, with: {attachment: $photo}, as: fetch4}
  - {at: 30s, by: reader5, do: fetch_attachment, with: {attachment: $photo}, as: fetch5}
  - {at: 30s, by: reader6, do: fetch_attachment, with: {attachment: $photo}, as: fetch6}
assert:
  - {at: 52s, step: fetch1, field: state, equals: done}
  - {at: 52s, step: fetch2, field: state, equals: done}
  - {at: 52s, step: fetch3, field: state, equals: done}
  - {at: 52s, step: fetch4, field: state, equals: done}
  - {at: 52s, step: fetch5, field: state, equals: done}
  - {at: 52s, step: fetch6, field: state, equals: done}
  - {metric: bytes sent, groups: [servers], from: 30s, to: 60s, below: 5MB}
