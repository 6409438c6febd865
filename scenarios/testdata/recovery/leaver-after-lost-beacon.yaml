# Right: the only beacon lost its disk, and Bob's phone is cut off, so no node can fetch his durable note before he leaves.
duration: 30s
network: {latency: 20ms}
placements: [{space: project, on: [server], beacons: 1}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: phone, count: 1}
  - {name: server, count: 1, beacon: true}
faults:
  - {kind: partition, groups: [phone, server], begin: 9s, end: 13s}
  - {kind: offline, groups: [phone], begin: 10500ms, end: 28s}
  - {kind: lost-disk, groups: [server], begin: 11s, end: 12s, restart: {least: 100ms}}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: bob, do: delegate, with: {who: phone, role: member, device: true}}
  - {at: 5s, by: phone, do: accept_link, with: {user: bob}, reply: final}
  - {at: 10s, by: phone, do: send_message, with: {channel: $hall, text: the keys are in my desk}, reply: durable}
  - {at: 17s, by: ann, do: force_checkpoint, reply: final}
  - {at: 20s, by: bob, do: revoke, with: {who: bob}, reply: final}
