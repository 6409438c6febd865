# It covers APP-EDITOR.
about: Users on both sides of a partition merge branches that replace the same text. Only one of them may count.
nodes: 10
duration: 24s
sample: 12s
network: {jitter: 0.2, loss: 0.005}
spaces: [main]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: remote, count: 3, kernel: newest, role: member}
  - {name: beacons, count: 3, kernel: newest, all: true, beacon: true}
work:
  - kind: coediting
    operations: 70
    users: 6
    moves: [rival-branches, rival-branches, rival-branches, rival-branches, type, suggest, accept]
faults:
  - {kind: partition, groups: [remote], begin: 9s, end: 18s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the users make no quorum read}
placements:
  - {space: main, on: [beacons]}
