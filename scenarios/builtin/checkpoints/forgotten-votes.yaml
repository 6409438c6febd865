about: One voter loses its disk, and later a second is restored from a backup. Both must vote again, for the third then dies.
nodes: 12
duration: 45s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
work:
  - {kind: chat, authors: 10, operations: 30}
  - {kind: finality, groups: [people], authors: 10, operations: 30}
faults:
  - {kind: lost-disk, begin: 5s, end: 7s, groups: [first], restart: {least: 200ms}}
  - {kind: restored-disk, groups: [second], begin: 20s, end: 22s, backup: 10s, restart: {least: 200ms}}
  - {kind: power-loss, groups: [third], begin: 35s, lasting: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
placements:
  - {space: project, on: [first, second, third]}
