# It covers NODE-2, TASK-5.
about: Agents summarize threads on both sides of a partition, while tabs crash. Each summary is a message that its user signs.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member, device: laptop}
work:
  - {kind: agents, groups: [people], operations: 6}
faults:
  - {kind: partition, share: 0.4, begin: 9s, end: 17s}
  - {kind: tab-crash, share: 0.2, begin: 8s, end: 16s, restart: {least: 300ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
