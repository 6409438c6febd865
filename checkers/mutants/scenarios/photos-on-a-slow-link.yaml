# A phone opens photos over a downlink on which one chunk outlasts the least timeout.
duration: 40s
network: {latency: 20ms, congestion: true}
groups:
  - {name: office, count: 3, role: owner}
  - {name: phone, count: 1, role: member, down: 64 kbit/s}
work: [{kind: apps, groups: [office, phone], apps: [chat], operations: 40, photos: 0.5}]
