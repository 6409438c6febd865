# It covers REP-2.
about: >-
  Two of seven beacons fail permanently, and a third restarts. Each failed beacon must be replaced after its own timeout, and the third must
  stay.
nodes: 60
duration: 1m22s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: anna, count: 1, role: owner}
  - {name: boris, count: 1, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, beacon: true}
  - {name: spare, count: 1, kernel: newest, all: true, beacon: true}
  - {name: reserve, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 4, kernel: newest, all: true, beacon: true}
  - {name: idle, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, groups: [anna], operations: 6} # with a second owner signed in, no replacement deadline would apply
  - {kind: quorum, groups: [people], authors: 8, operations: 60, reads: 0.7}
faults:
  - {kind: power-loss, groups: [first], begin: 3.3s, restart: {least: 1m18.7s}}
  - {kind: power-loss, groups: [second], begin: 6.3s, restart: {least: 1m15.7s}}
  - {kind: power-loss, groups: [third], begin: 4s, end: 8s, restart: {least: 4s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, second, third, others], beacons: 7, spares: [spare, reserve, idle], silence: 40s}
