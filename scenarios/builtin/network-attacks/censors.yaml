# It covers VM-6, SIM-3, I2.
about: >-
  A third of the peers drop the operations of a few targeted authors. Each node has only three neighbours, yet those operations must be
  delivered.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: dissidents, count: 6, role: member}
  - {name: liars, share: 0.33, role: member, device: laptop, liar: {kind: censor, of: dissidents}}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [dissidents], operations: 30}
node: {membership: {active: 3}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
