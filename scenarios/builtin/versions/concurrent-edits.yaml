# This scenario has the released code and this build edit the same messages. It makes enough operations for the hosts that change their
# release to find a snapshot of the other one.
# It covers VER-3, VER-4, I27.
about: >-
  Nodes of v0.1 and this build edit the same messages. Through a partition, upgrades and a rollback, this build must merge the edits, and
  each must read the other's.
nodes: 15
sample: 3s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: old, count: 2, build: v0.1, role: member}
  - {name: upgraded, count: 1, build: v0.1, later: [newest], role: admin, index: true}
  - {name: rolled-back, count: 1, kernel: newest, later: [v0.1], role: admin, index: true}
  - {name: remote, count: 3, kernel: newest, role: member, index: true}
  - {name: searchers, count: 1, kernel: 3, then: newest, role: member, index: true}
work:
  - {kind: edits, groups: [owners, people, old, upgraded, rolled-back, remote], operations: 440, users: 3, merged: true}
  - {kind: queries, groups: [remote, searchers], operations: 60}
faults:
  - {kind: partition, groups: [remote, upgraded], begin: 8s, end: 14s}
  - {kind: tab-crash, groups: [upgraded, rolled-back, searchers], begin: 24s, end: 27s, restart: {least: 200ms, most: 500ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
