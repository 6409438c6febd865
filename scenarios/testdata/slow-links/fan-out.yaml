# One copy of 30 kB leaves the speaker in 0.12 s. Its receiver passes it on at once, without waiting for the other copies.
duration: 12s
network: {latency: 10ms}
node: {strategy: flood, membership: {active: 7}}
groups:
  - {name: speaker, count: 1, role: owner, up: 2 Mbit/s}
  - {name: audience, count: 7, role: member}
work: [{kind: broadcasts, groups: [speaker], begin: 4s, every: 2s, operations: 4, bytes: 30 kB}]
assert: [{metric: delivery p90, below: 200ms}]
