# This scenario has so many colluders that a wrong result is almost certainly accepted.
# It covers SEC-3, I23.
about: Most workers return the same wrong result; the compute checker must fail. A quorum of two cannot withstand this.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.1, role: member, device: laptop}
  - {name: liars, share: 0.4, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: compute, lenders: [lenders, liars], givers: [people], tasks: 24}
expect: [fail compute]
