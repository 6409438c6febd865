# This scenario has peers that dial everyone.
# It covers SEC-2, VM-6.
about: >-
  A third of the peers dial everyone constantly to use up connection slots. They stay silent on half of these connections, and tabs crash.
  Nodes must keep slots for peers of their own choice.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.35, role: member, device: laptop, liar: {kind: squatter}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: tab-crash, share: 0.2, begin: 10s, end: 28s, restart: {least: 1s, most: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
