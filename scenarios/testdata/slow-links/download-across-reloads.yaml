# 2 MB take 34 s at 512 kbit/s. Bob reloads twice, and each fetch goes on from what the last has saved. Then he has the whole on his disk.
duration: 70s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, down: 512 kbit/s}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 2MB.bin}}, as: photo, reply: durable}
  - {at: 8s, by: bob, do: fetch_attachment, with: {attachment: $photo}, reply: any}
  - {at: 23s, by: bob, do: crash}
  - {at: 24s, by: bob, do: restart}
  - {at: 26s, by: bob, do: fetch_attachment, with: {attachment: $photo}, reply: any}
  - {at: 41s, by: bob, do: crash}
  - {at: 42s, by: bob, do: restart}
  - {at: 44s, by: bob, do: fetch_attachment, with: {attachment: $photo}, as: third}
  - {at: 62s, by: bob, do: crash}
  - {at: 63s, by: bob, do: restart}
  - {at: 65s, by: bob, do: view_storage, as: storage}
assert:
  - {at: 60s, step: third, field: state, equals: done}
  - {step: storage, field: content.cached, equals: 2000000}
