# This scenario reaches the caps that hoarders does not: on the bytes in the causal buffer, and on remembered refusals.
# It covers VM-6, SEC-2, I16.
about: A Byzantine member sends megabytes of orphaned and invalid operations. Nodes must keep only a limited amount of either.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 1, all: true, role: member, liar: {kind: hoarder, orphans: 90, bytes: 61440, refused: 4400}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
