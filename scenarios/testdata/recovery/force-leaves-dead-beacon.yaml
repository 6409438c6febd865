# Right: a force has moved the space to another server, so no spare needs to replace the beacon that died before it.
duration: 50s
sample: 2s
network: {latency: 20ms}
placements: [{space: project, on: [old, dead], beacons: 3, spares: [reserve], silence: 20s}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: old, count: 2, beacon: true}
  - {name: dead, count: 1, beacon: true}
  - {name: reserve, count: 1, beacon: true}
  - {name: new, count: 1, beacon: true}
faults:
  - {kind: tab-crash, groups: [dead], begin: 5s, end: 6s, lasting: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 22s, by: ann, do: force_checkpoint, with: {beacons: [new]}, reply: final}
  - {at: 45s, by: bob, do: send_message, with: {channel: $hall, text: hello}, reply: final}
