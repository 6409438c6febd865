about: Nodes lose power. The shuffle cycle is so short that a probe must find them before their connections time out.
duration: 50s
node: {membership: {cycle: 4s}}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 11, role: member}
work:
  - {kind: graph, operations: 10, until: 5s}
faults:
  - {kind: power-loss, share: 0.3, begin: 10s, end: 50s, restart: {least: 30s}}
