about: >
  Three tabs have no room for the large write of a user who is then lost. One of them makes a small write that follows it,
  and all three restart.
duration: 20s
network: {latency: 20ms}
durable: 0.01
durable_why: the tabs decline receipts
groups:
  - {name: ann, count: 1, role: owner}
  - {name: team, count: 2, role: member}
  - {name: lost, count: 1, role: member}
work: [{kind: broadcasts, groups: [lost], begin: 3s, every: 1s, operations: 2, bytes: 20000}]
faults:
  - {kind: full-disk, groups: [ann, team], begin: 0s, end: 20s, room: 20000, reported: true}
  - {kind: offline, groups: [lost], begin: 10s, lasting: true}
  - {kind: tab-crash, groups: [ann, team], begin: 18s, end: 19s, restart: {least: 900ms}}
steps:
  - {at: 12s, by: ann, do: graph_create, with: {type: note}, reply: accepted}
