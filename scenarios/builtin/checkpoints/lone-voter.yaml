about: A space's only beacon is restored from a backup. Checkpoints stall until an owner forces one.
# An owner forces a checkpoint after a stall, which every later write must then follow.
nodes: 12
duration: 35s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
work:
  - {kind: chat, authors: 10, operations: 30}
  - {kind: finality, groups: [people], operations: 30, force: [owners]}
faults:
  - {kind: restored-disk, groups: [first], begin: 8s, end: 10s, backup: 4s, restart: {least: 200ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
assert:
  - {name: forced-once, metric: checkpoints forced, equals: 1}
  - {name: all-final, groups: [people], view: view_finality, field: pending, equals: 0}
placements:
  - {space: project, kind: personal, on: [first]}
