# This scenario has workers who return wrong results, each a different one.
# It covers TASK-2, TASK-3, SEC-3, I23.
about: A quarter of the workers return wrong results, each a different one. Requiring a quorum of equal results must keep them out.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.3, role: member, device: laptop}
  - {name: liars, share: 0.1, role: member, device: laptop, liar: {kind: lying-worker}}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: compute, lenders: [lenders, liars], givers: [people], tasks: 24}
