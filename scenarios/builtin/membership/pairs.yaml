# This scenario nests the smallest possible spaces in a larger one. A node with enough neighbours in the larger space must still dial for
# the small one; all hosts of the company are given each other as contacts. Writes in a two-node space never get enough receipts, and writes
# to the company queue behind them, while tabs that owe receipts crash.
# It covers VM-6, VM-9, REP-3.
about: >-
  Eight two-node spaces lie within a space of sixteen, and tabs crash. Two nodes are too few for an operation to become durable; that must
  not hold up the larger space.
nodes: 60
duration: 40s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [company, fair, home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8]
groups:
  - {name: leads, count: 8, spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8], beside: [company, fair], role: owner}
  - {name: mates, count: 8, spaces: [home-1, home-2, home-3, home-4, home-5, home-6, home-7, home-8], beside: [company], role: member}
  - {name: visitors, spaces: [fair], role: member}
work:
  - {kind: chat, operations: 120, watch: true}
  - {kind: graph, groups: [leads, mates], operations: 120}
faults:
  - {kind: tab-crash, share: 0.4, begin: 6s, end: 36s, times: 3, restart: {least: 500ms, most: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
