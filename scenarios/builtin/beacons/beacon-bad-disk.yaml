# This scenario is beacon-amnesia with a disk that loses only some of its records.
# It covers REP-2, REP-3, REP-5.
about: >-
  A beacon's disk is damaged while it is cut off from those that know its writes. It must stay out of quorums until it has recovered them.
nodes: 60
duration: 1m20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: remote, count: 6, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 30, operations: 400, reads: 0.65}
  - {kind: quorum, groups: [remote], operations: 150, reads: 1.0}
faults:
  - {kind: partition, groups: [remote, third], begin: 6s, end: 14s}
  - {kind: bad-disk, groups: [first], begin: 13s, end: 15s, records: 0.2, restart: {least: 2s}}
  - {kind: partition, groups: [remote, third, first], begin: 13s, end: 30s}
  - {kind: power-loss, groups: [second], begin: 1m, restart: {least: 20s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, second, third]}
