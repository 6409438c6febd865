# This scenario cuts the power of some hosts while their commits wait.
about: >-
  Disks stop writing for seconds while their nodes run on. No write may be acknowledged before it is stored, and other nodes must give the
  receipts.
nodes: 12
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: stalled-disk, share: 0.4, begin: 4s, count: 2, length: 5s}
  - {kind: power-loss, share: 0.2, begin: 6s, end: 8s, restart: {least: 500ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
