# This scenario needs the workload of every application with domain rules, for honest and for Byzantine members: a rule is attacked only if
# its elements exist. Tabs crash after the first attack, so that nodes derive the state again.
# It covers SEC-1, APP-CHAT.
about: >-
  Members forge, move and delete other users' content. Their operations are valid, so every node stores them, and none may show their
  effect.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 2, all: true, role: member, liar: {kind: rule-breaker}}
work:
  - {kind: chat, authors: 6, operations: 180, channels: 3, watch: true}
  - {kind: chat, groups: [liars], operations: 30}
faults:
  - {kind: tab-crash, share: 0.2, begin: 8s, end: 14s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
