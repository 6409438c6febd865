# This scenario adds requests that a client's role or node release does not allow: admins who change the roles of admins and owners, members
# who change anyone's, and reactions on a release that has none.
# It covers SEC-1, VER-4, I12.
about: >-
  Clients request what their role or their node release does not allow. Admins target owners, members target admins, and old releases try
  chat reactions. None of it may take effect.
nodes: 24
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: admins, count: 4, role: admin}
  - {name: old, count: 4, kernel: 1, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: roles, by: [admins], of: [owners, admins], changes: 14, revoke: 0.7, beyond: true}
  - {kind: roles, by: [people], of: [owners, admins, people], revoke: 0.5, beyond: true}
  - {kind: roles, of: [owners, admins], changes: 6, revoke: 0.5, beyond: true}
  - {kind: chat, groups: [old], operations: 100, ahead: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
