# This scenario interrupts the migration of disks that the released node wrote.
#
# Most writes come in the first ten seconds, so that there are records to migrate afterwards.
# It covers VER-2, NODE-4, I27.
about: >-
  Nodes of the released code are upgraded. A crash, a power loss and a torn step hit each while it migrates its disk, and the migration must
  resume and lose nothing.
nodes: 14
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: upgraded, count: 4, build: v0.1, later: [newest], role: member}
work:
  - {kind: graph, groups: [people], operations: 160, until: 10s}
  - {kind: graph, groups: [people, upgraded], operations: 100}
  - {kind: chat, groups: [people, upgraded, owners]}
faults:
  - {kind: tab-crash, groups: [upgraded], begin: 16.15s, end: 16.35s, restart: {least: 50ms}}
  - {kind: power-loss, groups: [upgraded], begin: 16.5s, end: 16.62s, restart: {least: 50ms}}
  - {kind: torn-step, groups: [upgraded], begin: 16.76s, end: 17s, length: 150ms, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [upgraded], begin: 15.95s, end: 16s, restart: {least: 50ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
assert:
  - {name: cut-by-a-crash, metric: migrations cut by a crash, at_least: 1}
  - {name: cut-by-a-power-loss, metric: migrations cut by a power loss, at_least: 1}
  - {name: cut-by-a-torn-step, metric: migrations cut by a torn step, at_least: 1}
