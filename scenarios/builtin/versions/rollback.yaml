# This scenario takes nodes to this build, back to the released code and forward again, while their users write.
#
# Most writes come in the first ten seconds, so that there are records to migrate afterwards.
# It covers VER-2, VER-3, I27.
about: >-
  Nodes upgrade and roll back under load. Some go from the released code to this build, back, and forward again; others begin with this
  build and go back. Each must find its whole journal.
nodes: 14
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: recalled, count: 3, build: v0.1, later: [newest, v0.1, newest], role: member}
  - {name: newcomers, count: 1, later: [v0.1], role: member}
work:
  - {kind: graph, groups: [people], operations: 160, until: 10s}
  - {kind: graph, groups: [people, recalled, newcomers], operations: 100}
  - {kind: chat, groups: [people, recalled, newcomers, owners]}
faults:
  - {kind: tab-crash, groups: [recalled], begin: 8s, end: 12s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [recalled], begin: 12.2s, end: 17s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [recalled], begin: 21s, end: 26s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [newcomers], begin: 15s, end: 25s, restart: {least: 50ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
assert:
  - {name: records-migrated, metric: records migrated, at_least: 1}
  - {name: rollbacks-within-the-window, metric: rollbacks within the window, at_least: 1}
