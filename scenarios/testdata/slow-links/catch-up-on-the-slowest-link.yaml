# A phone misses 400 kB, which take 56 s at 64 kbit/s. Its queue causes spurious retransmissions, but it catches up in twice that time.
duration: 30s
network: {latency: 20ms, congestion: true, transport: webrtc, granularity: packets, up: 50 Mbit/s, down: 50 Mbit/s}
charters: [{space: project, sealed: shared}]
groups:
  - {name: office, count: 6, role: owner}
  - {name: phone, count: 1, role: member, down: 64 kbit/s}
faults: [{kind: offline, groups: [phone], begin: 2s, end: 26s}]
work: [{kind: broadcasts, groups: [office], begin: 16s, every: 80ms, operations: 100, bytes: 3700}]
assert:
  - {metric: time to converge p100, below: 112s}
