about: Members keep writing after an owner has restricted them to chat or to reading. Their nodes must deny what the policy forbids.
duration: 10s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, count: 4, role: member}
work:
  - {kind: graph, groups: [members], operations: 30}
  - {kind: roles, by: [owners], of: [members], changes: 4, revoke: 1, demote: 1}
