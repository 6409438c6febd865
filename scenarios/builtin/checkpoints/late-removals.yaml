about: Admins who are cut off from the voters revoke others. Forks are revealed late too, and no final verdict may change.
nodes: 24
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
  - {name: admins, count: 3, role: admin}
  - {name: away, count: 2, role: admin}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: equivocator, every: 1, late: 12s}}
work:
  - {kind: finality, groups: [people, admins, away], operations: 60}
  - {kind: graph, groups: [liars], operations: 6, until: 6s}
  - {kind: roles, by: [away], of: [admins, people], revoke: 1.0, admins: true}
  - {kind: roles, by: [admins], of: [away, people], changes: 4, revoke: 1.0, admins: true}
faults:
  - {kind: partition, groups: [away], begin: 1s, end: 18s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
placements:
  - {space: project, on: [first, second, third]}
charters:
  - {space: project, delegation: true}
