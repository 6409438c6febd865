# The group "holders" has no role, and writes whether or not it is allowed to.
# It covers APP-SUB, SEC-1, I21, I22.
about: >-
  A sealed space sells subscriptions, which subscribers delegate to friends. None of them may read what is written after the subscription
  ends.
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
  - {name: friends, count: 4}
work:
  - {kind: chat, groups: [people], authors: 10, operations: 60, canaries: true}
  - {kind: chat, groups: [holders, friends], operations: 60, watch: true, canaries: true}
  - {kind: graph, groups: [holders], operations: 40, canaries: true}
  - {kind: passes, to: [holders], timed: 0.6, epochs: 0.4}
  - {kind: passes, by: [holders, people], to: [friends], lend: true, rotated: 0.5}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared, timekeepers: [timekeepers, third]}
