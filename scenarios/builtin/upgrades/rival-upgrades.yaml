about: Owners on both sides of a partition upgrade a sealed space without beacons. Admins revoke others meanwhile, and all must agree.
nodes: 13
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 1, all: true, role: owner}
  - {name: people, role: member}
  - {name: away, count: 1, role: owner}
  - {name: admins, count: 1, role: admin}
  - {name: temps, count: 2, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 6, operations: 40}
  - {kind: apps, groups: [owners, people], operations: 90, users: 6, trash: 0.3, tokens: true, final: 0.3}
  - {kind: upgrade, groups: [owners, away], at: 7s}
  - {kind: graph, groups: [away, temps], operations: 40}
  - {kind: roles, by: [admins, away], of: [temps], changes: 8, revoke: 0.7}
faults:
  - {kind: partition, groups: [away, admins], begin: 3s, end: 12s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
assert:
  - {name: upgraded, groups: [owners, people], view: view_charter, field: version, equals: 3}
charters:
  - {space: project, delegation: true, sealed: shared, version: 1}
