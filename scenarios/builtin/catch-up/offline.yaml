# This scenario disconnects some hosts while their clients write more operations than a node requests receipts for at a time. They restart
# before they reconnect, and write nothing more.
# It covers VM-9, REP-3, NODE-4.
about: >-
  Clients write while offline, restart their tabs, and reconnect. They write nothing more, and their operations must still become durable
  and reach every node.
nodes: 60
duration: 45s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: travellers, count: 3, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 30, operations: 60}
  - {kind: graph, groups: [travellers], operations: 300, until: 24s}
faults:
  - {kind: offline, groups: [travellers], begin: 3s, end: 36s}
  - {kind: tab-crash, groups: [travellers], begin: 25s, end: 34s, restart: {least: 1s, most: 3s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
