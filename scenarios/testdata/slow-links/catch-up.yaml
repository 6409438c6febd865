# A phone misses 400 kB, which take 28 s at 128 kbit/s. It fetches them once.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
charters: [{space: project, sealed: shared}]
groups:
  - {name: office, count: 6, role: owner}
  - {name: phone, count: 1, role: member, down: 128 kbit/s}
faults: [{kind: offline, groups: [phone], begin: 2s, end: 26s}]
work: [{kind: broadcasts, groups: [office], begin: 16s, every: 80ms, operations: 100, bytes: 3700}]
assert:
  - {metric: time to converge p100, below: 45s}
