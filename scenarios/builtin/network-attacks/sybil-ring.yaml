# This scenario uses purely random contacts, so that the rate of eclipses can be checked against its bound.
# It covers SEC-5, I17.
about: >-
  A fifth of the nodes are Sybils that compete for every peer slot. The number of eclipsed nodes must stay within the bound that anchors
  give.
nodes: 60
duration: 25s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.2, device: laptop, liar: {kind: sybil, of: people}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
node: {unvetted: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
