about: A copier closes some tasks in their requesters' place. All other workers are honest, so its close names an honest commitment.
duration: 16s
sample: 5s
groups:
  - {name: people, count: 2, role: owner}
  - {name: workers, count: 3, role: member, device: laptop}
  - {name: copiers, count: 1, all: true, role: member, device: laptop, liar: {kind: copier, commit_reveal: true}}
work:
  - {kind: compute, lenders: [workers, copiers], givers: [people], tasks: 32, workers: 4, commit_reveal: true}
