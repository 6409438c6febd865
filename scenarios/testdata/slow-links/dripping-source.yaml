# The beacon sends a chunk just before each timeout, at which pace the file would take four minutes. Its author supplies it instead.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [dripper], beacons: 1}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, up: 10 Mbit/s}
  - {name: bob, count: 1, role: member}
  - {name: dripper, count: 1, beacon: true, liar: {kind: boaster, drip: true}}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: durable}
  - {at: 15s, by: bob, do: fetch_attachment, with: {attachment: $photo}, as: fetch}
assert: [{at: 19s, step: fetch, field: state, equals: done}]
