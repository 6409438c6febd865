# This scenario has Byzantine admins who are removed by owners and by admins. Behind the partition some nodes see the counter-revocation
# before the removal, so members' writes are invalidated there, in snapshots too, and later take effect again.
# It covers SEC-1, SIM-3, I19, I20.
about: >-
  Removed admins backdate writes, grants and revocations. They try to invalidate members' edits. This must fail against an owner; against an
  admin the resolver decides.
nodes: 30
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
spaces: [strong-removal, seniority, power]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
  - {name: admins, count: 3, all: true, role: admin}
  - {name: writers, count: 6, all: true, role: member, index: true}
  - {name: liars, count: 4, all: true, role: admin, device: laptop, liar: {kind: backdater}}
work:
  - {kind: graph, groups: [writers, admins], operations: 150}
  - {kind: typing, groups: [writers], edits: 500}
  - {kind: outline, groups: [writers], operations: 600}
  - {kind: roles, by: [owners, admins], of: [liars], changes: 12, revoke: 1.0, admins: true}
faults:
  - {kind: partition, share: 0.4, begin: 5s, end: 11s}
  - {kind: tab-crash, begin: 10s, end: 17s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: strong-removal, resolver: strong-removal, delegation: true}
  - {space: seniority, resolver: seniority, delegation: true}
  - {space: power, resolver: power, delegation: true}
