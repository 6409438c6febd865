# This scenario reveals the second branch of a fork long after the first, while part of the network is cut off and the space is idle. The
# forks make more heads than fit in one frame, nothing builds on them, and the space converges only when every node has all of them. In the
# other space, clients edit versions made by single edits, some of which are forked.
# It covers SEC-2, VM-4, I14, I15.
about: >-
  Forks are revealed late, in an idle space, during a partition. In a second space, clients edit versions of texts that contain one side of
  a fork.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
spaces: [project, archive]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, spaces: [project], role: member}
  - {name: readers, share: 0.3, spaces: [archive], role: member}
  - {name: liars, share: 0.1, spaces: [project], role: member, device: laptop, liar: {kind: equivocator}}
  - {name: late, share: 0.12, spaces: [archive], role: member, device: laptop, liar: {kind: equivocator, every: 1, late: 12s}}
work:
  - {kind: graph, groups: [people], operations: 100, drafts: 0.5}
  - {kind: graph, groups: [liars], authors: 15, operations: 30, drafts: 0.8}
  - {kind: graph, groups: [late], authors: 20, operations: 40, until: 12s}
faults:
  - {kind: partition, share: 0.4, begin: 13s, end: 26s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
