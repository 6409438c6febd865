# It covers SEC-5, I2, I9.
about: >-
  The Americas are cut off from the rest of the world for five minutes. Each side fills its peer views with its own nodes, and the overlays
  must merge again.
nodes: 60
duration: 6m
sample: 30s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, count: 38, role: member}
  - {name: readers}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: partition, sites: [NA, SA], begin: 30s, end: 5m30s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
