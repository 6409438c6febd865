about: Three beacons in different regions certify checkpoints. Nine in ten writes that ask for it must be final within 2 s.
duration: 1m20s
sample: 20s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
work:
  - {kind: chat, authors: 10, operations: 30}
  # Of fewer writes, the 90th percentile is that of a single lost packet.
  - {kind: finality, groups: [people], authors: 10, operations: 120}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
assert:
  - {name: final-in-time, metric: time until final p90, below: 2s}
placements:
  - {space: project, on: [first, second, third]}
