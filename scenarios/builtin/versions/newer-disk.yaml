# This scenario boots nodes on disks that they cannot read.
# It covers VER-2.
about: >-
  For a while, some nodes find that a later release has written their disks. They must say so, deny every request and touch nothing, and
  they carry on once the disks are theirs again.
nodes: 14
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: recalled, count: 3, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: graph, groups: [recalled], operations: 30}
faults:
  - {kind: newer-disk, groups: [recalled], begin: 5s, end: 11s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
assert:
  - {name: disks-refused, metric: disks refused, at_least: 1}
