# This scenario leaves hosts no room to write while they serve their own clients and their peers.
# It covers NODE-4, REP-3.
about: >-
  Disks are full, some from the first boot, and tabs crash. No write may be acknowledged unless it was stored, and nodes must catch up once
  they have room.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member, device: laptop}
work:
  - {kind: chat, authors: 20, operations: 150, channels: 4}
  - {kind: compute, givers: [people], tasks: 30, size: 64, workers: 3}
faults:
  - {kind: full-disk, end: 7s}
  - {kind: full-disk, begin: 6s, count: 4, length: 6s}
  - {kind: full-disk, begin: 6s, count: 3, length: 7s, room: 3000}
  - {kind: tab-crash, begin: 8s, end: 26s, restart: {least: 500ms, most: 2s}}
