# Three of five neighbours die, so that some writes lack a receipt. They get it from the others after one retry period of 2 s.
duration: 12s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: alive, count: 2, role: member}
  - {name: dead, count: 3, role: member}
work: [{kind: broadcasts, groups: [ann], begin: 8s, every: 100ms, operations: 10}]
steps: [{at: 7900ms, by: dead, do: crash}]
assert: [{metric: time to durable p100, below: 2500ms}]
