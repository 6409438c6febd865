# This scenario truncates some records and removes others. The only sign of a removed record is that its successors lack a parent.
# It covers NODE-4, VM-7.
about: Nodes lose power, and a tenth of their records are truncated or vanish. The lost operations must be fetched again.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: bad-disk, share: 0.2, begin: 6s, end: 28s, times: 2, are: torn, restart: {least: 500ms, most: 2s}}
  - {kind: bad-disk, share: 0.2, begin: 6s, end: 28s, times: 2, are: vanished, restart: {least: 500ms, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
