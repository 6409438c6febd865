# This scenario has equivocators undo their operations, newest first: each fork invalidates a little more of their chain after others have
# built on it. Writes, moves and grants lose their effect one by one, as do results of tasks that are still open.
# It covers SEC-2, SEC-3, I14, I19.
about: Admins and workers fork their chains further and further back. Their edits, grants and compute results are invalidated one by one.
nodes: 24
duration: 20s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: guests, count: 3, role: guest}
  - {name: lenders, count: 4, role: member, device: laptop}
  - {name: admins, count: 3, role: admin, device: laptop, liar: {kind: equivocator, every: 1, late: 10s, backwards: true}}
  - {name: liars, count: 2, role: member, device: laptop, liar: {kind: equivocator, every: 3}}
work:
  - {kind: graph, groups: [people, guests], operations: 120}
  - {kind: graph, groups: [admins], operations: 90, until: 10s}
  - {kind: roles, by: [admins], of: [guests], changes: 16}
  - {kind: graph, groups: [liars], operations: 6} # so that one forks even if none is selected as a worker
  - {kind: compute, lenders: [lenders, liars], givers: [people], tasks: 20}
