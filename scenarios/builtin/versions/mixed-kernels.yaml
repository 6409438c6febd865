# This scenario runs all node releases side by side.
# It covers VER-4, I26.
about: Three node releases run side by side. The older ones cannot decode newer frames, and the oldest does not know chat reactions.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: old, share: 0.4, kernel: 1, role: member}
  - {name: former, share: 0.2, kernel: 2, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: chat, groups: [old, former], operations: 60}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
