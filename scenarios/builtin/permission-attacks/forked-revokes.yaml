# It covers SEC-1, SEC-2, I14, I19.
about: Byzantine admins remove members, then fork their chains to undo that. The removals must stand.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 2, all: true, role: admin, liar: {kind: equivocator, every: 1, late: 2s}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: roles, by: [liars], changes: 8, revoke: 1.0}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
