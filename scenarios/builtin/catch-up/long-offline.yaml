# This scenario has nodes return to a large backlog after three kinds of absence: no network, a closed tab and a frozen tab.
# It covers VM-7, NODE-5, VM-6.
about: Some nodes are away for two minutes while the others write heavily. The cost of catching up must be proportional to what they missed.
nodes: 60
duration: 2m30s
sample: 30s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: travellers, count: 3, role: member}
  - {name: sleepers, count: 3, role: member}
  - {name: leavers, count: 3, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 700, channels: 3}
  - {kind: graph, groups: [people], operations: 700}
  - {kind: graph, groups: [travellers], operations: 40}
faults:
  - {kind: offline, groups: [travellers], begin: 10s, end: 2m20s}
  - {kind: frozen-tab, groups: [sleepers], begin: 10s, end: 2m20s, least: 1m50s, most: 2m5s}
  - {kind: tab-crash, groups: [leavers], begin: 10s, end: 2m20s, restart: {least: 1m50s, most: 2m5s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
