# It covers SEC-5, I17.
about: >-
  Nodes have three neighbours, and a third of the peers forward nothing. A node with no honest neighbour must stay connected through its
  anchors.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.35, role: member, device: laptop, liar: {kind: withholder}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
node: {membership: {active: 3}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
