# This scenario fills and corrupts disks that hold caches.
#
# The space has enough content for hosts to keep caches.
# It covers NODE-4, TASK-4.
about: >-
  Disks that hold cached models, texts and indexes fill up and are corrupted. Caches must be evicted first, and a corrupted cache must never
  be used.
nodes: 20
duration: 1m
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: regulars, count: 10, role: member, device: laptop, index: true}
work:
  - {kind: graph, groups: [people, regulars], operations: 200, until: 20s}
  - {kind: typing, groups: [owners, regulars], edits: 320}
  - {kind: chat, groups: [owners, regulars], operations: 80}
  - {kind: queries, groups: [regulars], operations: 120}
  - {kind: compute, givers: [people], tasks: 20, size: 4, workers: 2, kernels: [chat.classify]}
faults:
  - {kind: tab-crash, groups: [regulars], begin: 24s, end: 58s, times: 3, restart: {least: 300ms, most: 1s}}
  - {kind: bad-disk, share: 0.4, begin: 30s, end: 58s, records: 0.2, restart: {least: 300ms, most: 1s}}
  - {kind: full-disk, share: 0.4, begin: 30s, count: 2, length: 8s}
