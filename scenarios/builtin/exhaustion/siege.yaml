# It covers SEC-2, I16.
about: Byzantine peers flood nodes with dials, random walks and orphan operations. Every node's memory and work must stay within its limits.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: squatters, share: 0.35, role: member, device: laptop, liar: {kind: squatter}}
  - {name: hoarders, count: 1, role: member, liar: {kind: hoarder}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
