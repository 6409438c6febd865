name: commit-reveal-few-workers
about: Tasks with commit-reveal ask three workers, but only two exist.
nodes: 8
duration: 8s
groups:
  - {name: owners, count: 2, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 2, role: member, device: laptop}
work:
  - {kind: compute, lenders: [lenders], givers: [people], tasks: 4, commit_reveal: true}
