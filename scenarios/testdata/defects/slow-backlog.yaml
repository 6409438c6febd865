# A phone with 128 kbit/s returns from an outage with 85 kB of writes.
duration: 25s
network: {latency: 20ms, congestion: true}
groups:
  - {name: office, count: 5, role: owner}
  - {name: phone, count: 1, role: member, up: 128 kbit/s}
faults: [{kind: offline, groups: [phone], begin: 4s, end: 24s}]
work: [{kind: broadcasts, groups: [phone], begin: 5s, every: 300ms, operations: 50, bytes: 1700}]
