about: >
  Ann's note becomes durable with two tabs, whose disks then fill up while their users write. All three restart, and the
  authors of what precedes the note are lost.
duration: 50s
network: {latency: 20ms}
durable: 0.01
durable_why: the tabs have no room for more
groups:
  - {name: ann, count: 1, role: owner}
  - {name: team, count: 2, role: member}
  - {name: lost, count: 9, role: member}
work:
  - {kind: broadcasts, groups: [lost], begin: 3s, every: 100ms, operations: 40, bytes: 1000}
  - {kind: broadcasts, groups: [ann, team], begin: 43s, every: 200ms, operations: 15, bytes: 5000}
faults:
  - {kind: offline, groups: [lost], begin: 10s, lasting: true}
  - {kind: full-disk, groups: [ann, team], begin: 42s, end: 50s, room: 0}
  - {kind: tab-crash, groups: [ann, team], begin: 48s, end: 49s, restart: {least: 900ms}}
steps:
  - {at: 35s, by: ann, do: graph_create, with: {type: note}, reply: durable}
