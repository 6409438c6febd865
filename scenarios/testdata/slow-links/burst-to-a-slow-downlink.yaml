# All neighbours of a phone flood it with 240 kB, which take 30 s at 64 kbit/s. Each stops at its window, and the phone pulls the rest.
duration: 20s
network: {latency: 20ms, congestion: true, up: 50 Mbit/s, down: 50 Mbit/s}
node: {strategy: flood}
groups:
  - {name: office, count: 6, role: owner}
  - {name: phone, count: 1, role: member, down: 64 kbit/s}
work: [{kind: broadcasts, groups: [office], begin: 8s, every: 20ms, operations: 60, bytes: 3700}]
assert:
  - {metric: delivery p100, below: 100s}
  - {metric: bytes sent, groups: [phone], below: 250kB}
