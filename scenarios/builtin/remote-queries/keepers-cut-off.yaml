# It covers REP-1, REP-4.
about: >-
  Priority-subgraph replicas lose contact with the full beacons. Clients keep writing, and visitors with small caches must get new data from
  the full beacons.
nodes: 60
duration: 45s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [project, lobby]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, spaces: [project], role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: keepers, count: 2, spaces: [project], beacon: true, keeper: true}
  - {name: visitors, count: 5, spaces: [lobby], role: guest}
work:
  - {kind: chat, authors: 10, operations: 40}
  - {kind: graph, groups: [people], until: 10s}
  - {kind: quorum, groups: [people], authors: 10, operations: 100, reads: 0.3, end: 15s}
  - {kind: across, groups: [visitors], priority: true}
faults:
  - {kind: partial-partition, groups: [keepers], begin: 8s, to: [first, others]}
node: {shelf: 24576}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others], priority: [note, refers_to, Message]}
