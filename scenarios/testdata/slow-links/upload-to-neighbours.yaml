# The same upload as in upload-to-beacons, in a space whose neighbours keep the file.
duration: 40s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
groups:
  - {name: ann, count: 1, role: owner, up: 256 kbit/s}
  - {name: office, count: 4, role: member}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: album}, as: album}
  - {at: 3s, by: ann, do: send_message, with: {channel: $album, text: holiday}, as: message}
  - {at: 4s, by: ann, do: add_attachment, with: {message: $message, name: a.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}, as: photo, reply: durable}
assert:
  - {metric: time to durable p100, below: 20s}
  - {metric: bytes sent, groups: [ann], below: 600kB}
