# It covers SIM-2, SEC-5.
about: >-
  Two sides can reach each other only through a few bridge nodes. The partition lasts until all direct connections between the sides time
  out.
nodes: 60
duration: 1m
sample: 15s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, count: 38, role: member}
  - {name: readers}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: partial-partition, share: 0.47, begin: 8s, end: 55s, other: 0.88}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
