# This scenario has clients edit old versions of a text while their roles are revoked. Their current rights must count, not those at the
# time of that version.
# It covers SEC-1, VM-4.
about: Clients edit named versions of texts while their roles keep changing.
nodes: 24
sample: 1s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: graph, groups: [people], operations: 200, drafts: 0.8}
  - {kind: roles, changes: 40, revoke: 0.7, return: 0.3}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
