# The group "holders" has no role, and writes whether or not it is allowed to.
# It covers APP-SUB, I21.
about: >-
  Subscriptions expire or are renewed during a partition and clock jumps. They expire by the timekeepers' median time or by an owner's
  epoch. Writes that were not seen before the expiry have no effect.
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
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [holders], operations: 100, watch: true}
  - {kind: graph, groups: [holders], operations: 100}
  - {kind: passes, to: [holders], timed: 0.6, epochs: 0.4}
faults:
  - {kind: partition, begin: 8s, end: 12s}
  - {kind: clock-jump, groups: [holders], begin: 2s, end: 8s, most: 72h, back: 0.8}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, timekeepers: [timekeepers, third]}
