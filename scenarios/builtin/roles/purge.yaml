# This scenario has admins revoke members while their own roles are revoked on the other side of a partition. The admin's revocation is then
# invalidated too, and the writes that it had invalidated take effect again.
# It covers SEC-1, VM-4, I19.
about: Admins revoke members while owners revoke those admins, across a partition. All of them keep writing.
nodes: 24
duration: 14s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: admins, count: 6, role: admin}
work:
  - {kind: graph, groups: [people, admins], operations: 400}
  - {kind: chat, operations: 150, channels: 2, watch: true}
  - {kind: roles, by: [admins], changes: 14, revoke: 0.8}
  - {kind: roles, of: [admins], changes: 8, revoke: 1.0, admins: true}
faults:
  - {kind: partition, share: 0.5, begin: 3s, end: 12s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
