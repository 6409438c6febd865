# Bob's large uploads last for minutes, and take all of one beacon's downloads from him. It gets his small file from the other beacons.
seed: 5
duration: 90s
network: {latency: 25ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: bob, count: 1, role: owner, up: 64 kbit/s}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: bob, do: send_message, with: {channel: $hall, text: photos}, as: message}
  - {at: 5s, by: bob, do: add_attachment, with: {message: $message, name: 1.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}}
  - {at: 5s, by: bob, do: add_attachment, with: {message: $message, name: 2.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}}
  - {at: 5s, by: bob, do: add_attachment, with: {message: $message, name: 3.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}}
  - {at: 5s, by: bob, do: add_attachment, with: {message: $message, name: 4.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}}
  - {at: 5s, by: bob, do: add_attachment, with: {message: $message, name: 5.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}}
  - {at: 5s, by: bob, do: add_attachment, with: {message: $message, name: 6.jpg, media_type: image/jpeg, data: {path: 400kB.bin}}}
  - {at: 10s, by: bob, do: add_attachment, with: {message: $message, name: small.jpg, media_type: image/jpeg, data: {path: 10s.bin}}}
