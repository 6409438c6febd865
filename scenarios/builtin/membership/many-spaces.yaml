# This scenario gives each node more spaces than it has slots for neighbours of its own choice.
# It covers NODE-1, VM-6.
about: Every node replicates eight spaces and must find peers for each.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild, town, club, choir, class, shop, crew]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, all: true, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
