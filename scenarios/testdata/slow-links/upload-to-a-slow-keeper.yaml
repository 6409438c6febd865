# The first beacon would need 17 s for 2 MB. The author's uplink has room, so it turns to the others.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [first, servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: first, count: 1, beacon: true, down: 1 Mbit/s}
  - {name: servers, count: 2, beacon: true}
  - {name: ann, count: 1, role: owner}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: durable}
assert: [{metric: time to durable p100, below: 10s}]
