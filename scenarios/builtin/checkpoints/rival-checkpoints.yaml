about: One of three voters votes twice, which a quorum of two cannot tolerate. Nodes must report the conflict, and agree.
# An owner forces a checkpoint after a stall, which every later write must then follow.
nodes: 12
duration: 1m30s # only some second votes make a conflict, and the owner needs time to see the stall
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true, liar: {kind: double-voter}}
work:
  - {kind: chat, authors: 10, operations: 30}
  - {kind: finality, groups: [people], operations: 90, force: [owners]}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
assert:
  - {name: reported, sometimes: "true", groups: [owners], view: view_finality, field: conflict, equals: true}
  - {name: forced, metric: checkpoints forced, at_least: 1}
placements:
  - {space: project, on: [first, second, third]}
