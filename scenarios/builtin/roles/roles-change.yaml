# This scenario grants and revokes roles while clients write. Most revoked roles are restored, also those of admins, who then grant roles
# again: so rights depend on rights that were lost and regained. There are more than 64 changes, and the last ones are made before distant
# nodes have seen the earlier ones.
# It covers SEC-1, APP-SUB, I19.
about: Owners grant, revoke and restore roles while clients write. On every node a revocation must win over concurrent operations.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: guests, share: 0.2, role: guest}
  - {name: admins, share: 0.1, role: admin}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: roles, of: [admins], changes: 14, revoke: 1.0, return: 1.0, heirs: [guests], admins: true}
  - {kind: roles, by: [admins], of: [guests], changes: 6}
  - {kind: graph, groups: [admins], operations: 30}
  - {kind: roles, changes: 28, revoke: 0.5, return: 0.6}
  - {kind: chat, groups: [guests], operations: 60}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
