# It covers REP-2, REP-5.
about: >-
  Two owners each lose contact with a different live beacon and replace it. Other clients still use those beacons, and quorum reads must
  stay linearizable.
nodes: 60
duration: 45s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: anna, count: 1, role: owner}
  - {name: boris, count: 1, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, beacon: true}
  - {name: spare, count: 1, kernel: newest, all: true, beacon: true}
  - {name: reserve, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, groups: [anna, boris], operations: 6}
  - {kind: quorum, groups: [people], authors: 16, operations: 250, reads: 0.7}
faults:
  - {kind: partial-partition, groups: [anna], begin: 8s, end: 40s, to: [first]}
  - {kind: partial-partition, groups: [boris], begin: 8s, end: 40s, to: [second]}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, second, third], spares: [spare, reserve]}
