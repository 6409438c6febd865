# This scenario crashes hosts in the middle of a step.
# It covers VM-7, NODE-4.
about: Nodes crash in the middle of a step, after only some of its effects. Nothing may be acknowledged that the crash then loses.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: torn-step, share: 0.5, begin: 4s, end: 26s, restart: {least: 500ms, most: 3s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
