# This scenario lets a sealed space outgrow the quota of some tabs, which then reload while offline.
# It covers NODE-4, VM-7, VM-9.
about: Tabs that are over their storage budget reload offline. They must still show their users' own work, in a sealed space.
nodes: 10
duration: 24s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: phones, count: 3, role: member}
work:
  - {kind: chat, groups: [owners, people], operations: 200, channels: 2}
  - {kind: apps, groups: [owners, phones], apps: [chat, editor, goals], operations: 70, users: 5, tokens: true}
faults:
  - {kind: full-disk, groups: [phones], room: 70000, reported: true}
  - {kind: offline, groups: [phones], begin: 17s, end: 21s}
  - {kind: tab-crash, groups: [phones], begin: 17.5s, end: 19s, restart: {least: 200ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: project, sealed: shared}
