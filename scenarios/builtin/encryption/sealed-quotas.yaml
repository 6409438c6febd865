# This scenario has admins whose key shares alone exceed the quota.
# It covers SEC-1, SEC-2, I16, I22.
about: >-
  Sealed spaces have write quotas and change their members. Key shares must cost no quota, and a Byzantine member must not pass writes off
  as key shares.
nodes: 20
duration: 12s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
spaces: [shared, joined]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: strangers, count: 6, all: true}
  - {name: admins, count: 2, all: true, role: admin}
  - {name: liars, count: 2, all: true, role: member, liar: {kind: glutton}}
work:
  - {kind: chat, operations: 100, watch: true, canaries: true}
  - {kind: roles, by: [admins], changes: 8, revoke: 1.0, demote: 0.5, return: 0.5}
  - {kind: roles, by: [admins], of: [strangers], revoke: 0.3}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: shared, sealed: shared, quota: 4096}
  - {space: joined, sealed: joined, quota: 4096}
