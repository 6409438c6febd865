# It covers SEC-2, I16.
about: >-
  Byzantine members exceed the write quota by many chains and by puppets. The excess must be rejected or have no effect. Honest members who
  reach the quota must be told, also after a crash, and can write again in the next epoch.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: eager, count: 2, role: member}
  - {name: holders, count: 2}
  - {name: liars, count: 2, all: true, role: member, liar: {kind: glutton}}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: chat, groups: [eager], operations: 160}
  - {kind: graph, groups: [holders], operations: 20}
  - {kind: passes, to: [holders], epochs: 1.0}
faults:
  - {kind: tab-crash, groups: [eager], begin: 5s, end: 6s, restart: {least: 200ms, most: 400ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, quota: 8192}
