# It covers SIM-2, SEC-5, I9.
about: >-
  Partitions and outages come and go, and nodes lose power. Some cuts are too short for a connection to time out, and some are just long
  enough.
nodes: 60
duration: 1m40s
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
  - {kind: partition, share: 0.4, begin: 5s, count: 4, length: 12s}
  - {kind: offline, share: 0.1, begin: 5s, count: 20, length: 2s}
  - {kind: power-loss, share: 0.1, begin: 5s, restart: {least: 40s, most: 50s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
