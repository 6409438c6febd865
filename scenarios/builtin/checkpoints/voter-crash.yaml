about: One of three voters loses power and stays down. Writes must be final within 15 s.
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
work:
  - {kind: chat, authors: 10, operations: 30}
  - {kind: finality, groups: [people], authors: 10, operations: 30}
faults:
  - {kind: power-loss, groups: [first], begin: 5s, restart: {least: 15s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
assert:
  - {name: final-in-time, metric: time until final p100, below: 15s}
placements:
  - {space: project, on: [first, second, third]}
