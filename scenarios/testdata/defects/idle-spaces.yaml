# A phone with 64 kbit/s is in 20 idle spaces.
duration: 110s
network: {latency: 25ms, congestion: true, up: 100 Mbit/s, down: 100 Mbit/s}
spaces: [s1, s2, s3, s4, s5, s6, s7, s8, s9, s10, s11, s12, s13, s14, s15, s16, s17, s18, s19, s20]
groups:
  - {name: ann, count: 1, role: owner, all: true}
  - {name: bob, count: 1, role: member, all: true, up: 64 kbit/s, down: 64 kbit/s}
  - {name: team, count: 6, role: member, all: true}
work: [{kind: broadcasts, groups: [ann], begin: 60s, every: 5s, operations: 10}]
