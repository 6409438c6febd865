# It covers REP-2, REP-5, VM-9.
about: >-
  All beacons lose power while clients keep reading and writing locally. Quorum reads return unknown, and writes must become durable when
  the beacons return.
nodes: 60
duration: 1m
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 30, operations: 400, reads: 0.65}
faults:
  - {kind: power-loss, groups: [first, others], begin: 10.3s, end: 28s, restart: {least: 17.7s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
