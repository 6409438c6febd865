# This scenario queries what others write, on hosts with a full-text index and on hosts that scan every text. Meanwhile the matching data is
# deleted, arrives late or is invalidated.
# It covers VM-2, VM-9, NODE-3, I8.
about: >-
  Clients run text, property and relation queries while the data changes. Others write, delete, and lose their roles behind a partition.
nodes: 24
duration: 16s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: seekers, count: 6, role: member, index: true}
  - {name: readers, count: 4, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: graph, groups: [people], operations: 200}
  - {kind: typing, groups: [people], authors: 6, edits: 80}
  - {kind: roles, of: [people], changes: 8, revoke: 0.8}
  - {kind: queries, groups: [seekers, readers], operations: 300}
faults:
  - {kind: partition, share: 0.5, begin: 3s, end: 10s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
