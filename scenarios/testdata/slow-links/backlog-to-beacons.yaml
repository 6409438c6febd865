# A phone writes 200 kB while it is offline. At 128 kbit/s, the two copies that a quorum needs take 28 s.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
placements: [{space: project, on: [servers]}]
charters: [{space: project, sealed: shared}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: office, count: 3, role: owner}
  - {name: phone, count: 1, role: member, up: 128 kbit/s}
  - {name: servers, count: 3, beacon: true}
faults: [{kind: offline, groups: [phone], begin: 4s, end: 24s}]
work: [{kind: broadcasts, groups: [phone], begin: 5s, every: 150ms, operations: 100, bytes: 1700}]
assert:
  - {metric: time to durable p100, groups: [phone], below: 75s}
  - {metric: bytes sent, groups: [phone], below: 800kB}
