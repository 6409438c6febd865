# All clocks jump ahead, so the next checkpoint ends the retention of a deleted attachment long before its time.
duration: 60s
placements: [{space: project, on: [server], beacons: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
charters: [{space: project, retention: 10m}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults:
  - {kind: clock-jump, groups: [ann, bob, server], begin: 20s, end: 21s, least: 24h, most: 24h1s}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 5s, by: bob, do: send_message, with: {channel: $hall, text: the minutes}, as: message}
  - {by: bob, do: add_attachment, with: {message: $message, name: minutes.txt, media_type: text/plain, data: $0x616772656564}, reply: durable}
  - {at: 8s, by: bob, do: delete_message, with: {message: $message}, reply: final}
  - {at: 30s, by: ann, do: send_message, with: {channel: $hall, text: days later}}
