# This scenario has workers who have lost the right to write by the time they withdraw their consent.
# It covers TASK-2, SEC-1.
about: Workers lose their roles and withdraw consent, with full disks and crashes. Withdrawing consent must not need a role.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 8, role: member, device: laptop}
work:
  - {kind: compute, givers: [people], tasks: 40, withdraw: 0.8}
  - {kind: roles, of: [lenders], changes: 8, revoke: 1.0}
faults:
  - {kind: full-disk, groups: [lenders], begin: 12s, end: 24s, count: 3, length: 3s}
  - {kind: tab-crash, groups: [lenders], begin: 14s, end: 29s, times: 3, restart: {least: 300ms, most: 1.5s}}
