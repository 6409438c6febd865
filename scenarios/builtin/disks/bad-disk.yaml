# This scenario corrupts records, whose operations must be fetched again from peers.
# It covers NODE-4, SEC-2.
about: 30% of the nodes lose power, and a tenth of their records are corrupted. Corrupted records must be set aside and fetched again.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: bad-disk, begin: 6s, end: 28s, times: 2, restart: {least: 500ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
