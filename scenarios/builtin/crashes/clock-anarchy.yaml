# This scenario has no correct clock anywhere.
# It covers VM-4, SIM-3.
about: >-
  All wall clocks are wrong, and many step backwards during concurrent edits. Replicas must still agree on one order, which extends
  causality.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, operations: 200, channels: 2, watch: true}
  - {kind: graph, groups: [people], operations: 300}
  - {kind: typing, groups: [people], authors: 6, edits: 100}
faults:
  - {kind: clock-skew, share: 1.0}
  - {kind: clock-jump, share: 0.6, begin: 2s, end: 29s, times: 3, least: 10ms, most: 2h, back: 0.8}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
