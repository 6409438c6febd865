# Four of five neighbours supply a catch-up as slowly as the least timeout allows. Each loses the turn within seconds.
duration: 30s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
charters: [{space: project, sealed: shared}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: drippers, count: 4, role: member, liar: {kind: boaster, drip: true}}
faults: [{kind: offline, groups: [bob], begin: 2s, end: 26s}]
work: [{kind: broadcasts, groups: [ann], begin: 16s, every: 80ms, operations: 100, bytes: 400}]
assert: [{metric: time to converge p100, below: 18s}]
