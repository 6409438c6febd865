# This scenario has a voter forget a vote that only one other has seen, and then meet the third.
about: A voter is restored from a backup while the others cannot reach each other. It must not vote a second time.
nodes: 8
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
  - {name: near, count: 1, role: member}
work:
  - {kind: chat, groups: [owners, people], authors: 10, operations: 30}
  - {kind: finality, operations: 40}
faults:
  - {kind: partition, groups: [third, near], begin: 1s, end: 13s}
  - {kind: partition, groups: [first, third, near], begin: 10s}
  - {kind: restored-disk, groups: [first], begin: 10s, end: 12s, backup: 5s, restart: {least: 200ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
placements:
  - {space: project, on: [first, second, third]}
