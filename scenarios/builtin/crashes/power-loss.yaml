# This scenario cuts the power of many hosts at once, which loses their relaxed commits.
# It covers VM-7, NODE-4.
about: 30% of the nodes lose power at the same instant, twice. Commits that were not flushed to disk are lost.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: power-loss, begin: 6s, end: 26s, times: 2, restart: {least: 1s, most: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
