# This scenario adds members late, who get the keys after the operations.
# It covers SEC-1, APP-CHAT, I22.
about: >-
  Members of a sealed space break the chat's rules inside encrypted operations. No reader may show their effect, even if its key arrives
  later.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 2, all: true, role: member, liar: {kind: rule-breaker}}
  - {name: newcomers, count: 3, all: true}
work:
  - {kind: chat, authors: 6, operations: 180, channels: 3, watch: true}
  - {kind: chat, groups: [liars], operations: 30}
  - {kind: chat, groups: [newcomers], operations: 12, watch: true, canaries: true}
  - {kind: roles, of: [newcomers], changes: 4}
faults:
  - {kind: tab-crash, share: 0.2, begin: 8s, end: 14s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared}
