# This scenario has tabs that restart and compute while no user is signed in to sign the results.
# It covers TASK-1, TASK-3.
about: Workers restart and compute, but their users sign in only 9 s later. The results must be published then.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 4, role: member, device: laptop}
work:
  - {kind: compute, givers: [people], tasks: 30, quorum: 4, workers: 4, late: 9s}
faults:
  - {kind: tab-crash, groups: [lenders], begin: 8s, end: 29s, restart: {least: 300ms, most: 3s}}
