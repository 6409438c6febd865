# An erasure finds a pack on one disk and single records on the others.
duration: 16s
spaces: [club]
placements: [{space: club, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: club, retention: 2s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: c}
  - {at: 1100ms, by: ann, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m}
  - {at: 1200ms, by: ann, do: add_attachment, with: {message: $m, name: hunter2.txt, media_type: text/plain, data: $0x68756e74657232}}
  - {at: 1350ms, by: ann, do: send_message, with: {channel: $c, text: message 1 stays}}
  - {at: 1400ms, by: ann, do: send_message, with: {channel: $c, text: message 2 stays}}
  - {at: 1450ms, by: ann, do: send_message, with: {channel: $c, text: message 3 stays}}
  - {at: 1500ms, by: ann, do: send_message, with: {channel: $c, text: message 4 stays}}
  - {at: 1550ms, by: ann, do: send_message, with: {channel: $c, text: message 5 stays}}
  - {at: 1600ms, by: ann, do: send_message, with: {channel: $c, text: message 6 stays}}
  - {at: 1650ms, by: ann, do: send_message, with: {channel: $c, text: message 7 stays}}
  - {at: 1700ms, by: ann, do: send_message, with: {channel: $c, text: message 8 stays}}
  - {at: 1750ms, by: ann, do: send_message, with: {channel: $c, text: message 9 stays}}
  - {at: 1800ms, by: ann, do: send_message, with: {channel: $c, text: message 10 stays}}
  - {at: 1850ms, by: ann, do: send_message, with: {channel: $c, text: message 11 stays}}
  - {at: 1900ms, by: ann, do: send_message, with: {channel: $c, text: message 12 stays}}
  - {at: 1950ms, by: ann, do: send_message, with: {channel: $c, text: message 13 stays}}
  - {at: 2000ms, by: ann, do: send_message, with: {channel: $c, text: message 14 stays}}
  - {at: 2050ms, by: ann, do: send_message, with: {channel: $c, text: message 15 stays}}
  - {at: 3s, by: bob, do: crash}
  - {at: 3500ms, by: bob, do: restart}
  - {at: 4s, by: ann, do: delete_message, with: {message: $m}, reply: durable}
