# The group "holders" has no role, and writes whether or not it is allowed to.
# It covers APP-SUB, I19, I21.
about: Holders of expired grants and of rotated keys backdate their operations.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: holders, count: 9}
  - {name: timekeepers, count: 2, kernel: newest, all: true, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, beacon: true}
  - {name: liars, count: 3, all: true, liar: {kind: overstayer}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [holders], operations: 100, watch: true}
  - {kind: graph, groups: [holders], operations: 100}
  - {kind: passes, to: [holders, liars], timed: 0.7, epochs: 0.3}
  - {kind: passes, to: [liars], lend: true, rotated: 1.0}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, timekeepers: [timekeepers, third]}
