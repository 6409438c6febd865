# Right: a version with one twin's edit of a text lacks the other's, although that has a lower seq in the same chain.
duration: 10s
network: {latency: 200ms}
groups:
  - {name: ann, count: 1, role: owner}
  - {name: members, count: 3, role: member}
  - {name: twins, count: 2, role: member, liar: {kind: twin}}
work: [{kind: graph, groups: [ann, members, twins], operations: 370, drafts: 1}]
