# This scenario includes background tabs among the workers. A quorum is reached before they finish, and by then other tasks are waiting for
# them.
# It covers TASK-1, TASK-3.
about: >-
  Background tabs take a second for tasks that other workers finish at once. A worker that finishes late must start its next task
  immediately.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: hidden, count: 4, role: member, device: hidden}
  - {name: lenders, count: 3, role: member, device: laptop}
work:
  - {kind: compute, givers: [people], tasks: 60, workers: 5, withdraw: 0.4}
  - {kind: compute, givers: [owners], tasks: 30, workers: 2}
