# This scenario crashes tabs while clients work.
# It covers VM-7, NODE-4, NODE-5.
about: 40% of the tabs crash, some repeatedly, and restart within seconds.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: tab-crash, share: 0.4, begin: 4s, end: 26s, times: 2, restart: {least: 500ms, most: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
