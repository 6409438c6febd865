# This scenario shows different operations to different neighbours. At any size, so few equivocators write that some write twice, which they
# must: only every second operation is forked.
# It covers SEC-2, I14, I15.
about: Byzantine members sign two operations for one position in their chain. Each is shown to half of the network.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.15, role: member, device: laptop, liar: {kind: equivocator}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: chat, groups: [liars], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
