about: Tabs keep restarting, and the connections that their peers close fill those browsers until they are collected.
duration: 40s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 5, role: member}
  - {name: restless, count: 6, role: member}
  - {name: service, count: 1, signaling: true}
work:
  - {kind: graph, groups: [people], operations: 10}
faults:
  - {kind: tab-crash, groups: [restless], begin: 5s, end: 15s, restart: {least: 1s}}
  - {kind: tab-crash, groups: [restless], begin: 18s, end: 30s, restart: {least: 1s}}
sample: 1s
network: {connections: 14, collect_after: 20s}
