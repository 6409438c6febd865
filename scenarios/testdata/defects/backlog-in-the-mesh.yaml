# A phone with 64 kbit/s and a dozen neighbours returns from an outage, with a backlog in each direction.
duration: 30s
network: {latency: 25ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
node: {strategy: flood, membership: {active: 12}}
groups:
  - {name: team, count: 13, role: owner}
  - {name: phone, count: 1, role: member, up: 64 kbit/s, down: 64 kbit/s}
work:
  - {kind: broadcasts, groups: [phone], begin: 16s, every: 100ms, operations: 120, bytes: 2300}
  - {kind: broadcasts, groups: [team], begin: 16s, every: 100ms, operations: 120, bytes: 2300}
faults: [{kind: offline, groups: [phone], begin: 16s, end: 29s}]
