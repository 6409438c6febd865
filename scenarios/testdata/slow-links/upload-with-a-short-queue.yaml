# At these rates an upload fills the link, but probes are still answered promptly. Each author sends little more than one copy of 2 MB.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, up: 1200 kbit/s}
  - {name: bob, count: 1, role: member, up: 2 Mbit/s}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: durable}
  - {at: 5s, by: bob, do: send_message, with: {channel: $album, text: mine}, as: reply}
  - {at: 6s, by: bob, do: add_attachment, with: {message: $reply, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: other, reply: durable}
assert:
  - {metric: bytes sent, groups: [ann], below: 2.7MB}
  - {metric: bytes sent, groups: [bob], below: 2.7MB}
