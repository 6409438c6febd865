about: Two owners upgrade a space on beacons at once. Nothing may be lost, also of users who are offline, and checkpoints must begin.
nodes: 13
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: servers, count: 3, kernel: newest, all: true, beacon: true}
  - {name: away, count: 2, role: member}
work:
  - {kind: chat, groups: [people, away], authors: 6, operations: 40}
  - {kind: apps, operations: 90, users: 6, trash: 0.3, tokens: true, final: 0.3}
  - {kind: upgrade, groups: [owners], at: 7s}
faults:
  - {kind: offline, groups: [away], begin: 5s, end: 12s}
  - {kind: tab-crash, groups: [people, servers], begin: 9s, end: 15s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
assert:
  - {name: upgraded, groups: [owners, people], view: view_charter, field: version, equals: 3}
  - {name: certified, groups: [owners], view: view_finality, field: height, at_least: 2}
  - {name: all-final, groups: [people], view: view_finality, field: pending, equals: 0}
placements:
  - {space: project, on: [servers]}
charters:
  - {space: project, version: 2}
