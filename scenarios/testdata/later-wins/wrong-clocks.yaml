about: Users of all applications work through a partition and restarts, while some clocks jump by up to a minute.
nodes: 10
duration: 24s
sample: 3s
spaces: [club]
groups:
  - {name: owners, count: 2, role: owner}
  - {name: remote, count: 3, role: member}
  - {name: people, role: member}
work:
  - {kind: apps, groups: [owners, remote, people], apps: [chat, messenger, goals, hub], operations: 100, users: 8}
  - {kind: chat, groups: [owners, remote, people], operations: 60, channels: 2, watch: true}
  - {kind: graph, groups: [remote, people], operations: 80}
faults:
  - {kind: clock-jump, share: 0.25, begin: 8s, end: 14s, least: 20s, most: 1m, back: 0.3}
  - {kind: partition, groups: [remote], begin: 4s, end: 18s}
  - {kind: tab-crash, groups: [people], begin: 12s, end: 22s, restart: {least: 200ms, most: 2s}}
