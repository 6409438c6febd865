# This scenario has tasks whose quorum is larger than the number of workers.
# It covers TASK-3.
about: Some tasks need a larger quorum than there are workers. Their requesters must be told that no result will come.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 4, role: member, device: laptop}
work:
  - {kind: compute, givers: [people], tasks: 12}
  - {kind: compute, givers: [people], tasks: 12, quorum: 5, workers: 6}
  - {kind: compute, givers: [lenders], tasks: 12, quorum: 3, workers: 3} # every worker but the requester
