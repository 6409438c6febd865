# This scenario takes down a new beacon, so that every quorum needs the old one, and then the old one, which must come back with what it had
# confirmed.
# It covers VER-4, REP-1, REP-3, I26.
about: >-
  One of three beacons runs the real old release. Quorum reads and writes must stay linearizable, also while every quorum needs that beacon.
nodes: 14
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: old-people, count: 2, build: v0.1, role: member}
  - {name: old, count: 1, build: v0.1, all: true, beacon: true}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, groups: [owners, people], authors: 6, operations: 16}
  - {kind: quorum, groups: [people, old-people], operations: 120, reads: 0.6}
faults:
  - {kind: power-loss, groups: [first], begin: 5s, end: 10s, restart: {least: 5s}}
  - {kind: power-loss, groups: [old], begin: 12s, end: 15s, restart: {least: 3s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [old, first, second]}
