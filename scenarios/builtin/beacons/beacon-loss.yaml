# This scenario has all three kinds of placement. Its beacons fail during the workload's bursts.
# It covers REP-1, REP-3, REP-5.
about: >-
  A minority of the beacons lose power during writes, again and again. A personal space, a project and a guild must stay available, and
  quorum reads linearizable.
nodes: 60
duration: 40s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [personal, project, guild]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: fourth, count: 1, kernel: newest, all: true, beacon: true}
  - {name: fifth, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 48, operations: 1500, reads: 0.7}
faults:
  - {kind: power-loss, groups: [first], begin: 6.3s, end: 11.3s, restart: {least: 5s}}
  - {kind: power-loss, groups: [fourth], begin: 8.3s, end: 13.3s, restart: {least: 5s}}
  - {kind: power-loss, groups: [first], begin: 18.3s, end: 23.3s, restart: {least: 5s}}
  - {kind: power-loss, groups: [fourth], begin: 20.3s, end: 25.3s, restart: {least: 5s}}
  - {kind: power-loss, groups: [first], begin: 30.3s, end: 35.3s, restart: {least: 5s}}
  - {kind: power-loss, groups: [fourth], begin: 32.3s, end: 37.3s, restart: {least: 5s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others]}
  - {space: personal, kind: personal, on: [fifth]}
  - {space: guild, kind: guild, on: [first, others, fourth, fifth]}
