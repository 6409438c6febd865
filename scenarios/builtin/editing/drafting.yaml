# This scenario has a few clients type in one text across a partition, while others edit an outline.
# It covers VM-3, VM-5, APP-EDITOR.
about: Six clients type in one text and six edit an outline, across a partition. The partition lasts 8 s, and all must see the same result.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: typing, groups: [people], authors: 6, edits: 240}
  - {kind: outline, groups: [people], authors: 6, operations: 150}
  - {kind: outline, groups: [people], authors: 4, operations: 160, alone: true}
  - {kind: chat, authors: 12, operations: 30}
faults:
  - {kind: partition, share: 0.4, begin: 8s, end: 16s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
