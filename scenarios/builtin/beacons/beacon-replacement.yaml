# It covers REP-2, REP-3, REP-5.
about: >-
  Two of three beacons fail permanently, one after the other. The owners' nodes must replace them with spares automatically; the second
  spare starts empty.
nodes: 60
duration: 1m16s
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
  - {kind: power-loss, groups: [first], begin: 3.3s, restart: {least: 1m12.7s}}
  - {kind: power-loss, groups: [reserve], begin: 1s, end: 30s, restart: {least: 29s}}
  - {kind: power-loss, groups: [second], begin: 32.3s, restart: {least: 43.7s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, second, third], spares: [spare, reserve]}
