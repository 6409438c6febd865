# This scenario has clients structure one text into blocks while others type in it.
# It covers VM-3, VM-5, APP-EDITOR.
about: Twelve clients split, join and format blocks of a document as others type. Some are behind a partition for 8 s.
nodes: 30
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: typing, groups: [people], authors: 12, edits: 400, blocks: true}
faults:
  - {kind: partition, share: 0.4, begin: 8s, end: 16s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
