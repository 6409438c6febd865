# The upload of 400 kB would take 14 s. It stops when the message is deleted, and after the restoration one copy makes it durable.
duration: 70s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, up: 256 kbit/s}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}, as: photo, reply: durable}
  - {at: 6s, by: ann, do: delete_message, with: {message: $message}}
  - {at: 35s, by: ann, do: restore_element, with: {element: $message}}
  - {at: 60s, by: ann, do: crash}
  - {at: 61s, by: bob, do: fetch_attachment, with: {attachment: $photo}, as: fetch}
assert:
  - {metric: bytes sent, groups: [ann], from: 10s, to: 35s, below: 60kB}
  - {metric: bytes sent, groups: [ann], from: 35s, to: 60s, below: 600kB}
  - {at: 65s, step: fetch, field: state, equals: done}
