about: Users of all applications work through a partition and restarts, while checkpoints cap clocks that jump by up to a minute.
nodes: 12
duration: 24s
sample: 3s
spaces: [club]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the scenario makes no quorum read}]
groups:
  - {name: owners, count: 2, role: owner}
  - {name: remote, count: 3, role: member}
  - {name: hasty, count: 2, role: member}
  - {name: servers, count: 3, beacon: true}
  - {name: people, role: member}
work:
  - {kind: apps, groups: [owners, remote, hasty, people], apps: [chat, messenger, goals, hub], operations: 100, users: 8}
  - {kind: chat, groups: [owners, remote, hasty, people], operations: 60, channels: 2, watch: true}
  - {kind: graph, groups: [remote, hasty, people], operations: 80}
faults:
  - {kind: clock-jump, groups: [hasty], begin: 5s, end: 14s, times: 2, least: 20s, most: 1m, back: 0.25}
  - {kind: partition, groups: [remote], begin: 4s, end: 18s}
  - {kind: tab-crash, groups: [people], begin: 12s, end: 22s, restart: {least: 200ms, most: 2s}}
