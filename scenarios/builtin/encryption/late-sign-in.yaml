# This scenario ends all writing before the last sign-ins, so that only a sign-in can bring a view up to date.
# It covers SEC-1, NODE-3, I22.
about: >-
  Clients watch sealed channels while the signed-in user changes. Some sign in late, and some lend their devices to non-members. Each view
  must show exactly what the signed-in user may read.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
spaces: [shared, joined]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: strangers, count: 6, all: true}
  - {name: readers, count: 4, role: member}
  - {name: hosts, count: 4, role: member}
work:
  - {kind: chat, groups: [people], authors: 12, operations: 60, canaries: true, until: 7s}
  - {kind: readers, groups: [readers], operations: 60, late: 2s, tasks: true}
  - {kind: readers, groups: [hosts], operations: 40, visitors: [strangers]}
faults:
  - {kind: tab-crash, groups: [readers], begin: 10s, end: 12s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: shared, sealed: shared}
  - {space: joined, sealed: joined}
