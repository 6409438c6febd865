# Right: the new server dies for good during a move. A force that names no beacons, as the page's, returns to those that answer.
duration: 120s
network: {latency: 50ms}
placements: [{space: project, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
  - {name: new, count: 1, beacon: true}
faults:
  - {kind: tab-crash, groups: [new], begin: 10.1s, end: 10.12s, restart: 1ms, lasting: true}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 10s, by: ann, do: place_space, with: {beacons: [new], acks: 1}, reply: any}
  - {at: 45s, by: ann, do: force_checkpoint, reply: final}
  - {at: 60s, by: bob, do: send_message, with: {channel: $hall, text: we are back}, reply: final}
