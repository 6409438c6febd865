# It covers SEC-1, I13, I19.
about: >-
  Byzantine admins revoke each other in nested cycles, and revoke members. All nodes must resolve the cycles alike, whatever the order of
  arrival.
nodes: 30
duration: 18s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
spaces: [strong-removal, seniority, power]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
  - {name: liars, count: 7, all: true, role: admin, liar: {kind: mutineer}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: strong-removal, resolver: strong-removal, delegation: true}
  - {space: seniority, resolver: seniority, delegation: true}
  - {space: power, resolver: power, delegation: true}
