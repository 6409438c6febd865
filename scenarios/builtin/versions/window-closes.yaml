# This scenario lets the rollback window pass.
#
# Most writes come in the first ten seconds, so that there are records to migrate afterwards.
# It covers VER-2, VER-3, I27.
about: >-
  The rollback window is 8 s. Wrong clocks must not close it early, and the old records go when it has passed. One node is rolled back too
  late, which must destroy nothing.
nodes: 14
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: upgraded, count: 3, build: v0.1, later: [newest], role: member}
  - {name: late, count: 1, later: [v0.1, newest], role: member}
work:
  - {kind: graph, groups: [people], operations: 160, until: 10s}
  - {kind: graph, groups: [people, upgraded, late], operations: 100}
  - {kind: chat, groups: [people, upgraded, late, owners]}
faults:
  - {kind: tab-crash, groups: [upgraded], begin: 10s, end: 11s, restart: {least: 50ms}}
  - {kind: clock-jump, groups: [upgraded], begin: 12s, end: 16s, least: 1h, most: 24h}
  - {kind: tab-crash, groups: [upgraded], begin: 14s, end: 16s, restart: {least: 50ms}}
  - {kind: power-loss, groups: [upgraded], begin: 19s, end: 21s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [late], begin: 14s, end: 16s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [late], begin: 23s, end: 25s, restart: {least: 50ms}}
node: {rollback_window: 8s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
assert:
  - {name: rollback-windows-closed, metric: rollback windows closed, at_least: 1}
  - {name: rollbacks-after-the-window, metric: rollbacks after the window, at_least: 1}
