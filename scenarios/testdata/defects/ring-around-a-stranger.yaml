about: Eight Byzantine replicas try to fill the active views of four owners, whose invitations name no contact.
duration: 40s
network: {latency: 25ms}
node: {strangers: true}
groups:
  - {name: owners, count: 4, role: owner}
  - {name: team, count: 6, role: member}
  - {name: ring, count: 8, liar: {kind: eclipser, of: owners}}
  - {name: signal, count: 1, signaling: true}
work: [{kind: broadcasts, groups: [team], begin: 30s, every: 1s, operations: 8}]
