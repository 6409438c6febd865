# It covers REP-2, REP-5.
about: A dead beacon is replaced, then the space moves to three new beacons. The old beacons are switched off while clients read and write.
nodes: 60
duration: 1m10s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: spare, count: 1, kernel: newest, all: true, beacon: true}
  - {name: new, count: 3, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 30, operations: 400, reads: 0.65}
  - {kind: move, to: [others, spare], at: 14s}
  - {kind: move, to: [new], at: 30s}
faults:
  - {kind: power-loss, groups: [spare], begin: 1s, end: 14s, restart: {least: 13s}}
  - {kind: power-loss, groups: [new], begin: 1s, end: 30s, restart: {least: 29s}}
  - {kind: power-loss, groups: [first], begin: 8.3s, restart: {least: 1m1.7s}}
  - {kind: power-loss, groups: [others, spare], begin: 45.3s, restart: {least: 24.7s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
