# It covers REP-1.
about: All writers go offline, and new clients read the space from its beacons.
nodes: 60
duration: 1m
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: visitors, count: 6, role: guest}
work:
  - {kind: quorum, groups: [people], authors: 30, operations: 200, reads: 0.3, end: 15s}
  - {kind: quorum, groups: [visitors], operations: 100, reads: 1.0, begin: 20s, end: 50s}
faults:
  - {kind: power-loss, groups: [visitors], begin: 1s, end: 18s, restart: {least: 17s}}
  - {kind: power-loss, groups: [owners, people], begin: 16s, restart: {least: 44s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
