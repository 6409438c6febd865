# At 64 kbit/s, Bob sends his 160 kB and fetches the others' 300 kB as a leaf. Those bytes need 20 and 38 s.
# He then rejoins the mesh, and gets messages promptly again.
duration: 200s
network: {latency: 100ms, jitter: 0.2, loss: 0.01, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member, up: 64 kbit/s, down: 64 kbit/s}
  - {name: team, count: 10, role: member}
work:
  - {kind: broadcasts, groups: [bob], begin: 16s, every: 150ms, operations: 80, bytes: 1700}
  - {kind: broadcasts, groups: [team], begin: 16s, every: 40ms, operations: 300, bytes: 650}
  - {kind: broadcasts, groups: [ann], begin: 170s, every: 2s, operations: 15}
faults: [{kind: offline, groups: [bob], begin: 16s, end: 29s}]
assert:
  - {metric: delivery p100, below: 93s} # 80 s from his return
  - {metric: delivery p50, groups: [bob], from: 170s, below: 1s}
