# Bob has saved a part of a file, and is away when it is deleted. His next boots must not keep that part.
duration: 40s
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
  - {at: 20s, by: bob, do: crash}
  - {at: 21s, by: bob, do: restart}
  - {at: 23s, by: bob, do: view_storage, as: before}
  - {at: 24s, by: bob, do: crash}
  - {at: 25s, by: ann, do: delete_message, with: {message: $message}}
  - {at: 26s, by: bob, do: restart}
  - {at: 34s, by: bob, do: crash}
  - {at: 35s, by: bob, do: restart}
  - {by: bob, do: view_storage, as: after}
assert:
  - {step: before, field: content.cached, above: 400000}
  - {step: after, field: content.cached, equals: 0}
