# It covers SIM-3, I6.
about: Byzantine members use timestamps a century off and inflate logical clocks. They may win only against concurrent writes.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 4, all: true, role: member, liar: {kind: timewarper}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
