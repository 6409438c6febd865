# This scenario has nodes interfere with tasks to which they were not assigned.
# It covers SEC-3, TASK-3.
about: Uninvited nodes answer tasks, add workers to them and accept results. Honest nodes must ignore them.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.4, role: member, device: laptop}
  - {name: meddlers, share: 0.2, role: member, device: laptop, liar: {kind: meddler}}
work:
  - {kind: compute, givers: [people], tasks: 30, spoilt: 0.2}
