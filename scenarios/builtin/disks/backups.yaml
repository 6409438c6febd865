# This scenario wipes the disks of clients who have an export of their space.
# It covers VM-7, REP-3.
about: >-
  Clients export their space, lose their disks, and import the file again. The file's contents must be available at once, even behind a
  partition.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: backups, operations: 200}
faults:
  - {kind: partition, share: 0.4, begin: 10s, end: 22s}
  - {kind: lost-disk, begin: 5s, end: 27s, times: 8, at_once: 1, restart: {least: 500ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
