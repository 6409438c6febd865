# This scenario wipes whole disks, never more at once than the durability guarantee covers.
# It covers VM-7, REP-3.
about: Nodes lose their whole disk, one at a time, and return with new keys. No durable operation may be lost.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: lost-disk, begin: 5s, end: 27s, times: 5, at_once: 1, restart: {least: 500ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
