# It covers SEC-1, APP, I22.
about: Users join a space with secret history. They must take part in its channels, rooms, documents, goals and courses.
nodes: 8
duration: 16s
sample: 8s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: newcomers, count: 3}
work:
  - {kind: apps, groups: [owners, people, newcomers], apps: [chat, editor, messenger, goals, learn], operations: 80, canaries: true}
  - {kind: roles, of: [newcomers], changes: 5, revoke: 0.2}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: joined}
