# Half of the hosts try to surround the others, or withhold what they get. Bob becomes a leaf after an outage. They can neither
# cut him off nor keep him out of the mesh. Carol is always a leaf.
duration: 200s
network: {latency: 50ms, jitter: 0.2, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
groups:
  - {name: team, count: 8, role: owner}
  - {name: bob, count: 1, role: member, up: 128 kbit/s, down: 128 kbit/s}
  - {name: carol, count: 1, role: member, leaf: true}
  - {name: eclipsers, count: 4, role: member, liar: {kind: eclipser, of: bob}}
  - {name: sybils, count: 3, liar: {kind: sybil, of: carol}}
  - {name: withholders, count: 3, role: member, liar: {kind: withholder}}
work:
  - {kind: broadcasts, groups: [bob], begin: 16s, every: 150ms, operations: 60, bytes: 1700}
  - {kind: broadcasts, groups: [team], begin: 16s, every: 40ms, operations: 300, bytes: 650}
  - {kind: broadcasts, groups: [team], begin: 130s, every: 2s, operations: 30}
faults: [{kind: offline, groups: [bob], begin: 16s, end: 29s}]
assert:
  - {metric: delivery p50, groups: [bob], from: 130s, below: 1s}
  - {metric: delivery p100, groups: [carol], from: 130s, below: 15s}
