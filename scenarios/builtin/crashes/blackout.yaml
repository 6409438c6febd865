# This scenario cuts the power of all hosts at once, so a durable operation cannot be recovered from a neighbour's memory.
# It covers REP-3, NODE-4.
about: All nodes lose power at the same instant. Durable operations must be recovered from the disks alone.
nodes: 20
duration: 20s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 12, operations: 80}
faults:
  - {kind: power-loss, share: 1.0, begin: 9s, end: 12s, times: 1, restart: {least: 1s, most: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
