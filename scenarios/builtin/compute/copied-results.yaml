# This scenario shows that a plain quorum needs no collusion to fail.
# It covers SEC-3, I23.
about: >-
  One worker lies and another copies its results; the compute checker must fail. Results that everybody can read are not independent votes.
nodes: 12
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 3, role: member, device: hidden}
  - {name: liars, count: 1, all: true, role: member, device: laptop, liar: {kind: lying-worker}}
  - {name: copiers, count: 1, all: true, role: member, device: laptop, liar: {kind: copier}}
work:
  - {kind: compute, lenders: [lenders, liars, copiers], givers: [people], tasks: 16, workers: 4}
expect: [fail compute]
