# It covers SEC-1, I19, I20.
about: Removed admins backdate grants to puppets, which make them admins again. The puppets also remove members. None of it may take effect.
nodes: 30
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
spaces: [strong-removal, seniority, power]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
  - {name: liars, count: 3, all: true, role: admin, liar: {kind: usurper}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: roles, of: [liars], changes: 8, revoke: 1.0, admins: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: strong-removal, resolver: strong-removal, delegation: true}
  - {space: seniority, resolver: seniority, delegation: true}
  - {space: power, resolver: power, delegation: true}
