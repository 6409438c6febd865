# A phone leaves the mesh to catch up. The run outlasts the longest stay of a leaf, so the phone must have rejoined.
duration: 6m
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
groups:
  - {name: office, count: 3, role: owner}
  - {name: phone, count: 1, role: member, down: 64 kbit/s}
faults: [{kind: offline, groups: [phone], begin: 2s, end: 12s}]
work: [{kind: broadcasts, groups: [office], begin: 4s, every: 100ms, operations: 50, bytes: 3700}]
