# This scenario starts all writers on the old release. The upgraded ones first meet it when the partition heals, and each side then has
# operations that the other lacks.
# It covers VER-3, VER-4, I26.
about: >-
  During a partition one side upgrades from the real old release. Both sides keep writing and changing roles, and must converge once it
  heals.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: old-owners, count: 1, build: v0.1, role: owner}
  - {name: old, count: 4, build: v0.1, role: member}
  - {name: owners, count: 1, then: newest, build: v0.1, role: owner}
  - {name: upgraders, count: 4, then: newest, build: v0.1, role: member}
  - {name: people, role: guest}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: later-release}}
work:
  - {kind: chat, channels: 2}
  - {kind: graph, operations: 30}
  - {kind: roles, of: [people], changes: 6, revoke: 0.4}
faults:
  - {kind: partition, groups: [people, owners, upgraders], begin: 5s, end: 16s}
  - {kind: tab-crash, groups: [owners, upgraders], begin: 6s, end: 10s, restart: {least: 300ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
