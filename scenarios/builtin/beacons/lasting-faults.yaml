# This scenario heals only a core, as the liveness mode of TigerBeetle's simulator does.
# It covers REP-3, REP-5.
about: >-
  Faults never end, and the other hosts must converge and serve. A beacon dies, one peer cannot send, one cannot receive and one has a full
  disk.
nodes: 12
duration: 10s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: mute, count: 1, role: member}
  - {name: deaf, count: 1, role: member}
  - {name: full, count: 1, role: member}
work:
  - {kind: quorum, groups: [mute, deaf, full, owners, people], operations: 80, reads: 0.4}
faults:
  - {kind: partition, groups: [owners], begin: 3s}
  - {kind: power-loss, groups: [first], begin: 4s, lasting: true}
  - {kind: one-way-cut, groups: [mute], begin: 4s, lasting: true}
  - {kind: one-way-cut, groups: [deaf], begin: 4s, lasting: true, inward: true}
  - {kind: full-disk, groups: [full], begin: 4s, lasting: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
