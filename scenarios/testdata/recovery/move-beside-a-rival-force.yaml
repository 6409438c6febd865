# Right: two owners force apart. Ann's server goes on, and hands over to the new ones only once they have left Eve's force.
duration: 70s
network: {latency: 50ms}
placements: [{space: project, on: [old], beacons: 1, acks: 1}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: eve, count: 1, role: owner}
  - {name: old, count: 1, beacon: true}
  - {name: new, count: 2, beacon: true}
faults:
  - {kind: restored-disk, groups: [old], begin: 4s, end: 4.1s, backup: 3s, restart: 100ms}
  - {kind: stalled-disk, groups: [ann], begin: 6s, end: 17s}
  - {kind: partition, groups: [eve, new], begin: 15s, end: 25s}
  - {kind: stalled-disk, groups: [new], begin: 15s, end: 40s}
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 7s, by: ann, do: force_checkpoint, reply: any}
  - {at: 8s, by: eve, do: place_space, with: {beacons: [new], acks: 2}, reply: any}
  - {at: 16s, by: eve, do: force_checkpoint, with: {beacons: [new], acks: 2}, reply: any}
  - {at: 18s, by: eve, do: force_checkpoint, with: {beacons: [new], acks: 2}, reply: any} # her term is now the higher one
  - {at: 55s, by: ann, do: send_message, with: {channel: $hall, text: we are back}, reply: final}
