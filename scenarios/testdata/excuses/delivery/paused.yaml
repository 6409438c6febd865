# A frozen tab cannot close the connections on which a Byzantine peer stays silent.
duration: 1m
node: {kernel: 2}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: frozen, count: 6, role: member}
  - {name: liars, count: 3, role: member, liar: {kind: squatter}}
work: [{kind: chat, groups: [ann], operations: 2}]
faults: [{kind: frozen-tab, groups: [frozen], begin: 5s, end: 60s, least: 16s, times: 2}]
