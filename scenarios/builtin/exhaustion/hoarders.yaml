# This scenario fills the buffer in which nodes keep operations whose causal dependencies are missing.
# It covers VM-6, SEC-2.
about: >-
  A Byzantine member sends thousands of operations with missing parents. Some others depend on rejected operations. They must not delay
  anyone else's operations.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 1, role: member, device: laptop, liar: {kind: hoarder}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
