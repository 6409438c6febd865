# This scenario splits small spaces down the middle. So little is written that the two halves of some spaces have the same number of
# operations, and nothing is written after the partition heals.
# It covers VM-6, SEC-5.
about: >-
  Ten spaces of six nodes are each split in half until connections time out. Each half writes a little, and nobody writes after the
  partition heals.
nodes: 60
duration: 50s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8, home-9, home-10]
groups:
  - {name: here, count: 30, role: owner}
  - {name: there, role: member}
work:
  - {kind: graph, operations: 40, until: 30s}
faults:
  - {kind: partition, groups: [there], begin: 4s, end: 45s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
