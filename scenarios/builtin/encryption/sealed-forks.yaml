# It covers SEC-1, SEC-2, I14, I22.
about: >-
  Admins add members to sealed spaces, then void the grants by equivocating. There is no explicit revocation, yet those members must read
  nothing newer.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
spaces: [shared, joined]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: strangers, count: 6, all: true}
  - {name: liars, count: 2, all: true, role: admin, device: laptop, liar: {kind: equivocator, every: 1, late: 3s}}
work:
  - {kind: chat, groups: [people], operations: 160, watch: true, canaries: true}
  - {kind: chat, groups: [strangers], operations: 40, watch: true, canaries: true}
  - {kind: roles, by: [liars], of: [strangers], changes: 8}
  - {kind: graph, groups: [liars], operations: 4}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: shared, sealed: shared}
  - {space: joined, sealed: joined}
