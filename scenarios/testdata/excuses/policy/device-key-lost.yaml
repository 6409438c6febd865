# A fault damages the record of the device key on Bob's disk. The node can only make a new key.
duration: 14s
groups:
  - {name: ann, count: 2, role: owner}
  - {name: bob, count: 1, role: member}
faults: [{kind: bad-disk, groups: [bob], begin: 4s, end: 6s, records: 1, prefix: device}]
steps:
  - {by: bob, do: create_channel, with: {name: before}}
  - {at: 10s, by: bob, do: create_channel, with: {name: after}}
