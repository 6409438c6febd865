# It covers REP-5.
about: >-
  One of three beacons is partitioned off with a quarter of the clients. Those clients write locally and their quorum reads return unknown;
  the majority must be served.
nodes: 60
duration: 1m
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: few, share: 0.25, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 30, operations: 400, reads: 0.65}
  - {kind: quorum, groups: [few], authors: 10, operations: 120, reads: 0.65}
faults:
  - {kind: partition, groups: [few, first], begin: 10.3s, end: 30s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
