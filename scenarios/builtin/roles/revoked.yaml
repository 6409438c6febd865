# This scenario revokes roles on one side of a partition while members and admins write on the other. When it heals, applied writes of every
# value type are invalidated, and so is everything that depended on those admins' grants.
# It covers SEC-1, VM-4, I19.
about: Members and admins lose their roles behind a partition and keep writing. The admins also keep granting roles.
nodes: 24
duration: 14s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 3, all: true, role: owner}
  - {name: admins, count: 6, role: admin}
  - {name: guests, count: 5, role: guest}
  - {name: people, role: member}
work:
  - {kind: graph, groups: [people, admins, guests], operations: 500}
  - {kind: roles, by: [admins], of: [guests], changes: 16}
  - {kind: roles, of: [people, admins], changes: 24, revoke: 0.7}
faults:
  - {kind: partition, share: 0.5, begin: 3s, end: 12s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
