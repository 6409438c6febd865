# This scenario cuts the holders of grants and delegations off from the timekeepers and the issuers.
#
# The group "holders" has no role, and writes whether or not it is allowed to.
# It covers APP-SUB, I21.
about: >-
  Users write offline while their rights are renewed or expire. They are subscribers and delegates, and some rights are narrowed. A renewal
  without a gap must keep their writes.
nodes: 24
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: holders, count: 9}
  - {name: drawers, count: 2, role: member}
  - {name: proxies, count: 4}
  - {name: timekeepers, count: 2, kernel: newest, all: true, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, beacon: true}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [holders], operations: 100, watch: true}
  - {kind: graph, groups: [holders], operations: 100}
  - {kind: passes, to: [holders], timed: 0.5, epochs: 0.5, renewed: 0.7, watch: true}
  - {kind: passes, by: [drawers], to: [proxies], lend: true, timed: 0.5, renewed: 0.7, narrowed: 0.5, watch: true}
  - {kind: roles, of: [holders], changes: 4} # some follow a gap
  - {kind: chat, groups: [proxies], operations: 40}
  - {kind: graph, groups: [proxies], operations: 30}
faults:
  - {kind: partition, groups: [holders, proxies], begin: 7s, end: 18s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, timekeepers: [timekeepers, third]}
