about: Four users write to one value of each CRDT at once, on two sides of a partition. The writes of one are then invalidated.
duration: 8s
network: {latency: 20ms}
groups:
  - {name: owner, count: 1, role: owner}
  - {name: people, count: 2, role: member}
  - {name: rival, count: 1, role: member}
work:
  - {kind: contests, groups: [owner, people], of: [rival], by: [owner], at: 4s}
faults:
  - {kind: partition, groups: [people, rival], begin: 4s, end: 7s}
