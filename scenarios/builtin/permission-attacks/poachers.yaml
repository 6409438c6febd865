# The group "holders" has no role, and writes whether or not it is allowed to.
# It covers APP-SUB, I18, I20.
about: >-
  Holders of scoped grants write outside their scope, also through puppets. Grants cover chat, some fields or one channel, and nothing
  beyond them may take effect.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: holders, count: 9}
  - {name: liars, count: 3, all: true, liar: {kind: poacher}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [holders], operations: 100, watch: true}
  - {kind: graph, groups: [holders], operations: 100}
  - {kind: passes, to: [holders, liars], policies: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
