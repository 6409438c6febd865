about: Nodes with the lowest limits restart, are cut off and refuse operations.
nodes: 9
duration: 12s
sample: 1s
network: {kind: regions, jitter: 0.3, loss: 0.01}
spaces: [plain, placed]
groups:
  - {name: owners, count: 1, role: owner, all: true}
  - {name: people, role: member, all: true}
  - {name: beacons, count: 1, beacon: true, spaces: [placed]}
  - {name: liars, count: 1, all: true, liar: {kind: trespasser}}
placements:
  - {space: placed, kind: personal, on: [beacons]}
work:
  - {kind: graph, groups: [owners, people], operations: 200}
faults:
  - {kind: offline, share: 0.3, begin: 3s, end: 6s}
  - {kind: tab-crash, groups: [people], begin: 6s, end: 10s}
node:
  limits:
    journal_waiting: 1
    journal_refused: 1
    broadcast_announcements: 1
    broadcast_leaders: 1
    reconcile_wanted: 1
    replica_debts: 1
    quorum_writes: 1
    snapshot_threshold: 1
    compaction_threshold: 2
