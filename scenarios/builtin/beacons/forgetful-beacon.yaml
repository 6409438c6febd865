# It covers REP-3, I3.
about: One of three beacons acknowledges writes without storing them. It then restarts. Every durable write must be on an honest disk.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true, liar: {kind: amnesiac}}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: graph, groups: [people], operations: 60}
faults:
  - {kind: power-loss, groups: [first], begin: 9s, end: 10s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: "no quorum reads: tolerating one Byzantine beacon takes four"}
placements:
  - {space: project, on: [first, others]}
