# This scenario restarts tabs with a different node release from the one that wrote their disks.
#
# The space has enough content for hosts to keep caches.
# It covers NODE-4, VER-2, VER-4.
about: Tabs restart on the same disk with a newer or an older node release. Each release must show the data that it understands.
nodes: 20
duration: 1m
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: regulars, count: 10, kernel: 1, then: newest, role: member, device: laptop, index: true}
  - {name: recalled, count: 2, then: 1, role: member, index: true}
work:
  - {kind: graph, groups: [people, regulars], operations: 200, until: 20s}
  - {kind: typing, groups: [owners, regulars, recalled], edits: 320}
  - {kind: chat, groups: [owners, regulars], operations: 80}
  - {kind: queries, groups: [regulars], operations: 120}
  - {kind: outline, groups: [owners, people], authors: 4, operations: 40}
faults:
  - {kind: tab-crash, groups: [regulars, recalled], begin: 24s, end: 58s, times: 3, restart: {least: 300ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
