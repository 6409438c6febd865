# This scenario fills the disk of the only host that writes, which therefore has nothing to evict.
# It covers NODE-4.
about: The only author's disk is full for a while. It has nothing of others to evict, so it must deny writes until it has room.
nodes: 12
duration: 15s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: author, count: 1, role: owner}
  - {name: people, role: member}
work:
  - {kind: graph, groups: [author], operations: 60}
faults:
  - {kind: full-disk, groups: [author], begin: 6s, end: 10s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
