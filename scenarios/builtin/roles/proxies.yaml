# The group "holders" has no role, and writes whether or not it is allowed to.
# It covers APP-SUB, SEC-1, I18, I19.
about: >-
  Members delegate rights to rotating keys, and groups delegate them further. Each delegation is narrower, and some of the original members
  are removed.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: holders, count: 9}
  - {name: drawers, count: 4, role: member}
  - {name: teams, count: 4}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [holders], operations: 100, watch: true}
  - {kind: graph, groups: [holders], operations: 100}
  - {kind: passes, by: [drawers], to: [holders, teams], lend: true, rotated: 0.4}
  - {kind: passes, by: [teams], to: [holders, teams], lend: true, policies: true, rotated: 0.3}
  - {kind: roles, of: [drawers], changes: 3, revoke: 1.0, return: 0.5}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
