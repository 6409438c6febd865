# This scenario submits tasks large enough to fill tiles and ranges, to workers who change their consent.
# It covers TASK-1, TASK-2.
about: Workers run large compute tasks, and some withdraw their consent. The tasks are large enough for the tiled and parallel code paths.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.5, role: member, device: laptop}
work:
  - {kind: compute, givers: [people], tasks: 80, size: 400, withdraw: 0.6}
