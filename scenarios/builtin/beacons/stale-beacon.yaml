# It covers REP-5.
about: >-
  One of four beacons serves stale state to readers behind a partition. They reach only one other beacon, so their quorum reads must return
  unknown.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true, liar: {kind: laggard}}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: remote, count: 4, role: member}
  - {name: far, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 12, operations: 120, reads: 0.6}
  - {kind: quorum, groups: [remote], operations: 60, reads: 1.0}
faults:
  - {kind: partial-partition, groups: [remote, far], begin: 6s, end: 16s, to: [owners, people, others]}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others, far], beacons: 4}
