# It covers REP-2, SEC-2.
about: An admin who is no owner names itself as the space's only beacon. Nodes must keep using the beacons that the owners chose.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: liars, count: 1, all: true, role: admin, liar: {kind: trespasser, placement: true}}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 12, operations: 120, reads: 0.6}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
