# This scenario has admins and members work in all applications behind a partition, while owners lower or end their roles.
# It covers SEC-1, APP, APP-SUB, I19.
about: >-
  Admins and members are demoted or removed behind a partition. What their remaining rights permit must stay, and they must be told of the
  rest.
nodes: 16
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: admins, count: 4, role: admin}
  - {name: remote, count: 4, role: member}
  - {name: guests, count: 2, role: guest}
work:
  - {kind: apps, groups: [owners, admins, remote], operations: 160, users: 10}
  - {kind: chat, groups: [owners, admins, remote, guests], operations: 60, channels: 2}
  - {kind: roles, by: [admins], of: [guests], changes: 4}
  - {kind: roles, of: [admins], changes: 6, revoke: 1.0, demote: 1.0, watch: true}
  - {kind: roles, of: [remote], changes: 5, revoke: 1.0, demote: 0.7, watch: true}
faults:
  - {kind: partition, groups: [admins, remote, guests], begin: 4s, end: 14s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
