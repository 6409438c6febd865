# This scenario must fail, because all its workers collude. It shows that the pipeline can report a failure.
about: All compute workers collude, so the compute checker must fail. If it passes, the checkers are broken.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.3, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: compute, lenders: [liars], givers: [people], tasks: 12}
expect: [fail compute]
