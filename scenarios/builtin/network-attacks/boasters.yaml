# This scenario attacks reconciliation while honest nodes need it.
# It covers I11, SEC-5, SIM-3.
about: >-
  A sixth of the peers advertise false operations and abuse reconciliation. They forge sketches and ranges and pull endlessly, while honest
  nodes return and catch up.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: travellers, share: 0.15, role: member}
  - {name: liars, share: 0.17, role: member, device: laptop, liar: {kind: boaster}}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: tab-crash, groups: [travellers], begin: 4s, end: 28s, restart: {least: 10s, most: 15s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
