# This scenario has two sides that learn of each other's membership changes only when these are over. Each side begins its own key epochs,
# and no later grant is left to pass them on.
# It covers SEC-1, APP-SUB, I19, I22.
about: >-
  Sealed spaces remove and add members on both sides of a partition. Removed members must read nothing newer, and new members only what the
  charter allows.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
spaces: [shared, joined]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: strangers, count: 6, all: true}
  - {name: admins, count: 4, all: true, role: admin}
work:
  - {kind: chat, groups: [people], operations: 160, watch: true, canaries: true}
  - {kind: chat, groups: [strangers], operations: 40, watch: true, canaries: true}
  - {kind: graph, groups: [admins, strangers], operations: 120}
  - {kind: roles, by: [admins], changes: 8, revoke: 1.0, return: 0.3}
  - {kind: roles, by: [admins], of: [strangers], changes: 14, revoke: 0.3}
faults:
  - {kind: partition, share: 0.5, begin: 7s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: shared, sealed: shared}
  - {space: joined, sealed: joined}
