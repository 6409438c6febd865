# Right: a sole voter that has slept dates its checkpoint by the authors' clocks, so the retention counts from the deletion.
duration: 70s
placements: [{space: project, on: [server], beacons: 1}]
charters: [{space: project, retention: 100s}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: server, count: 1, beacon: true}
faults: [{kind: sleep, groups: [server], begin: 6s, end: 56.1s, least: 50s, most: 50s}]
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: send_message, with: {channel: $hall, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract.txt, media_type: text/plain, data: $0x7369676e6564}, reply: durable}
  - {at: 7s, by: ann, do: delete_message, with: {message: $message}}
  - {at: 65s, by: bob, do: send_message, with: {channel: $hall, text: this confirms its clock}}
