about: One of four voters tells the others different votes. They must certify one chain, also while one is cut off.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
  - {name: fourth, count: 1, kernel: newest, all: true, beacon: true, liar: {kind: double-voter}}
work:
  - {kind: chat, authors: 10, operations: 30}
  - {kind: finality, groups: [people], authors: 10, operations: 30}
faults:
  - {kind: partition, groups: [third], begin: 12s, end: 17s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
placements:
  - {space: project, on: [first, second, third, fourth], beacons: 4}
