# With a round trip of 200 ms, a window of four chunks would need 6 s for 2 MB. The slow author does not hold the download up.
duration: 40s
network: {latency: 100ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
placements: [{space: project, on: [servers], beacons: 1}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, up: 1 Mbit/s}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 1, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: durable}
  - {at: 30s, by: bob, do: fetch_attachment, with: {attachment: $photo}, as: fetch}
assert: [{at: 35s, step: fetch, field: state, equals: done}]
