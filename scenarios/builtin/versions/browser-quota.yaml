# This scenario gives some tabs a quota that is smaller than their space, under Chromium's rule. Releases before 4 fill it with other
# authors' operations, and then cannot make room in time.
# It covers NODE-4, VM-7.
about: >-
  Some tabs have a quota smaller than their space. Deleted storage comes back late, as in Chromium. Their users' writes must still find
  room.
nodes: 14
duration: 50s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: phones, count: 4, role: member}
  - {name: tablets, count: 2, role: member}
  - {name: kiosks, count: 1, role: member}
work:
  - {kind: chat, groups: [owners, people], operations: 280, channels: 2}
  - {kind: chat, groups: [phones, tablets, kiosks], operations: 84, channels: 2}
  - {kind: backups, groups: [phones], operations: 12}
faults:
  - {kind: full-disk, groups: [phones], room: 80000, reclaim: 35s, reported: true}
  - {kind: full-disk, groups: [tablets], room: 400000, reclaim: 35s, reported: true}
  - {kind: full-disk, groups: [tablets], begin: 8s, room: 2000, reclaim: 35s, reported: true} # their quota shrinks
  - {kind: full-disk, groups: [kiosks], room: 30000, reclaim: 35s}
  - {kind: tab-crash, groups: [phones], begin: 15s, end: 45s, restart: {least: 500ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
