# The same backlog as in backlog-to-beacons, in a space whose neighbours give the receipts.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
charters: [{space: project, sealed: shared}]
groups:
  - {name: office, count: 6, role: owner}
  - {name: phone, count: 1, role: member, up: 128 kbit/s}
faults: [{kind: offline, groups: [phone], begin: 4s, end: 24s}]
work: [{kind: broadcasts, groups: [phone], begin: 5s, every: 150ms, operations: 100, bytes: 1700}]
assert:
  - {metric: time to durable p100, groups: [phone], below: 75s}
  - {metric: bytes sent, groups: [phone], below: 800kB}
