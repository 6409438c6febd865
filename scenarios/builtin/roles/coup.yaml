# This scenario has mutual revocations of which the two sides learn late.
# It covers SEC-1, VM-4, I19, I20.
about: Admins revoke each other and members on both sides of a partition. Owners restore some of the roles.
nodes: 30
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
spaces: [strong-removal, seniority, power]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
  - {name: admins, count: 8, all: true, role: admin}
work:
  - {kind: graph, groups: [people, admins], operations: 400}
  - {kind: roles, by: [admins], of: [admins], changes: 45, revoke: 1.0, return: 0.3, admins: true}
  - {kind: roles, by: [admins], changes: 24, revoke: 0.8}
  - {kind: roles, of: [admins], changes: 6, revoke: 1.0, return: 1.0}
faults:
  - {kind: partition, share: 0.5, begin: 2s, end: 15s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: strong-removal, resolver: strong-removal, delegation: true}
  - {space: seniority, resolver: seniority, delegation: true}
  - {space: power, resolver: power, delegation: true}
