# It covers SEC-3, I23.
about: Two workers return the same wrong result, and the quorum is three.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 5, role: member, device: laptop}
  - {name: liars, count: 2, all: true, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: compute, lenders: [lenders, liars], givers: [people], tasks: 16, quorum: 3, workers: 5}
