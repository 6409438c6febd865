# It covers SEC-1, I19.
about: Byzantine admins secretly restore removed members, who then backdate. The owners' removal must win.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, count: 2, all: true, role: admin, liar: {kind: accomplice}}
  - {name: removed, count: 4, all: true, role: member, liar: {kind: backdater}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: roles, of: [removed], changes: 4, revoke: 1.0}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
