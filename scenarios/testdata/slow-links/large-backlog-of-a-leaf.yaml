# A leaf makes 500 writes at once, just after one of its beacons is cut off. They are more than its link has been seen to carry, but it
# must not take the beacon's silence for a queue on that link (availability/quorum-serves).
duration: 40s
network: {latency: 100ms, congestion: true}
placements: [{space: project, on: [s1, s2, s3]}]
waive: [{checker: linearizability, why: nobody makes a quorum read}]
groups:
  - {name: ann, count: 1, role: owner, leaf: true}
  - {name: bob, count: 1, role: member}
  - {name: s1, count: 1, beacon: true}
  - {name: s2, count: 1, beacon: true}
  - {name: s3, count: 1, beacon: true}
work: [{kind: broadcasts, groups: [ann], operations: 500, begin: 10s, every: 1ms}]
faults: [{kind: partition, groups: [s1], begin: 9900ms, end: 35s}]
