# Right: Ann forces the space onto a server that is then lost. Bob's write, which her force reaches on its way, waits for that
# server, and nobody erases what he deletes. The checkers accept both.
duration: 30s
tail: 4m
network: {latency: 50ms}
durable: 0.01
durable_why: the only beacon is lost
charters: [{space: project, retention: 25s}]
placements: [{space: project, on: [old], beacons: 1}]
waive:
  - {checker: linearizability, why: the story makes no quorum read}
  - {checker: gone, why: no checkpoint can erase anything}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: old, count: 1, beacon: true}
  - {name: new, count: 1, beacon: true}
faults:
  - {kind: stalled-disk, groups: [ann], begin: 17s, end: 23s}
  - {kind: tab-crash, groups: [new], begin: 20s, end: 21s, lasting: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall, reply: final}
  - {at: 3s, by: bob, do: send_message, with: {channel: $hall, text: the code of the safe is 4711}, as: code, reply: final}
  - {at: 5s, by: bob, do: delete_message, with: {message: $code}, reply: final}
  - {at: 18s, by: ann, do: force_checkpoint, with: {beacons: [new]}, reply: accepted}
  - {at: 23.02s, by: bob, do: send_message, with: {channel: $hall, text: anyone there}, reply: accepted}
