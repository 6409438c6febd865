# This scenario compares the resolvers on the same revocations; the policy checker reports how many each one invalidates.
# It covers SEC-1, I19, I20.
about: >-
  Admins and their deputies revoke each other in cycles while they write. The same revocations happen in three spaces, one for each conflict
  resolver.
nodes: 30
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
spaces: [strong-removal, seniority, power]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
  - {name: admins, share: 0.4, all: true, role: admin}
  - {name: deputies, share: 0.1, all: true, role: member}
work:
  - {kind: duels, deputies: [deputies]}
  - {kind: graph, groups: [admins, deputies], operations: 300}
  - {kind: chat, groups: [owners, people, admins], operations: 150, watch: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: strong-removal, resolver: strong-removal, delegation: true}
  - {space: seniority, resolver: seniority, delegation: true}
  - {space: power, resolver: power, delegation: true}
