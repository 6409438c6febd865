# This scenario runs the real code of the released node beside this build's, with clients and workers on both sides.
# It covers VER-4, I26.
about: >-
  Half of the hosts run the real released node. Users on both sides chat, type, change roles and compute, through a partition and crashes.
nodes: 16
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 1, role: owner}
  - {name: people, role: member, device: laptop}
  - {name: guests, count: 2, role: guest}
  - {name: old-owners, count: 1, build: v0.1, role: owner}
  - {name: old, count: 5, build: v0.1, role: member, device: laptop}
  - {name: old-guests, count: 2, build: v0.1, role: guest}
work:
  - {kind: chat, groups: [owners, old-owners, people, old], authors: 12, operations: 40, channels: 2}
  - {kind: typing, groups: [people, old], authors: 6, edits: 40}
  - {kind: roles, of: [guests, old-guests], changes: 8, revoke: 0.4}
  - {kind: compute, givers: [people, old], tasks: 6}
faults:
  - {kind: partition, share: 0.4, begin: 5s, end: 10s}
  - {kind: tab-crash, share: 0.25, begin: 4s, end: 14s, restart: {least: 500ms, most: 2s}}
  - {kind: power-loss, share: 0.25, begin: 10s, end: 14s, restart: {least: 500ms, most: 2s}}
