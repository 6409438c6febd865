# Right: a majority of the beacons is enough to propose a move, although writes need all of them.
duration: 20s
placements: [{space: project, on: [near, far], beacons: 3, acks: 3}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: near, count: 2, beacon: true}
  - {name: far, count: 1, beacon: true}
  - {name: refuge, count: 1, beacon: true}
faults: [{kind: partition, groups: [far], begin: 3s, end: 12s}]
steps:
  - {at: 7s, by: ann, do: place_space, with: {acks: 1, beacons: [refuge]}}
