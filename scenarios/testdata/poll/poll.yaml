about: Members vote on both sides of a partition while they watch the tally.
nodes: 8
duration: 12s
work: [{kind: apps, apps: [poll], operations: 30}]
faults: [{kind: partition, begin: 3s, end: 8s}]
