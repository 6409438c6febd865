# This scenario asks only three workers. If two of them are Byzantine, a task must end without a result, since every worker asked after the
# reveals could copy.
# It covers SEC-3, TASK-3, I23.
about: One worker lies and another copies commitments and reveals. With commit-reveal, no copy may count.
nodes: 12
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 3, role: member, device: hidden}
  - {name: liars, count: 1, all: true, role: member, device: laptop, liar: {kind: lying-worker}}
  - {name: copiers, count: 1, all: true, role: member, device: laptop, liar: {kind: copier, commit_reveal: true}}
work:
  - {kind: compute, lenders: [lenders, liars, copiers], givers: [people], tasks: 16, workers: 3, commit_reveal: true}
