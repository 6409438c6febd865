# A phone is far ahead of six fast readers when they begin, but needs two minutes for 2 MB. The beacon does not make them wait for it.
duration: 60s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers], beacons: 1}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: phone, count: 1, role: member, down: 128 kbit/s}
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
  - {at: 15s, by: phone, do: fetch_attachment, with: {attachment: $photo}, reply: any}
  - {at: 30s, by: reader1, do: fetch_attachment, with: {attachment: $photo}, as: fetch1}
  - {at: 30s, by: reader2, do: fetch_attachment, with: {attachment: $photo}, as: fetch2}
  - {at: 30s, by: reader3, do: fetch_attachment, with: {attachment: $photo}, as: fetch3}
  - {at: 30s, by: reader4, do: fetch_attachment, with: {attachment: $photo}, as: fetch4}
  - {at: 30s, by: reader5, do: fetch_attachment, with: {attachment: $photo}, as: fetch5}
  - {at: 30s, by: reader6, do: fetch_attachment, with: {attachment: $photo}, as: fetch6}
assert:
  - {at: 55s, step: fetch1, field: state, equals: done}
  - {at: 55s, step: fetch2, field: state, equals: done}
  - {at: 55s, step: fetch3, field: state, equals: done}
  - {at: 55s, step: fetch4, field: state, equals: done}
  - {at: 55s, step: fetch5, field: state, equals: done}
  - {at: 55s, step: fetch6, field: state, equals: done}
