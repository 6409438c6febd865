# This scenario drops, delays, duplicates, reorders and corrupts packets.
# It covers SIM-2, VM-6.
about: Links drop, delay, duplicate, reorder and corrupt packets. Each fault has its own window.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: lossy, share: 0.5, begin: 3s, end: 10s, loss: 0.25}
  - {kind: slow, share: 0.5, begin: 6s, end: 14s, factor: 4.0, extra: 100ms}
  - {kind: duplicate, share: 0.5, begin: 10s, end: 20s, dup: 0.2}
  - {kind: reorder, share: 0.5, begin: 12s, end: 22s, reorder: 0.2}
  - {kind: corrupt, share: 0.5, begin: 16s, end: 26s, corrupt: 0.05}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
