# This scenario queues tasks that wait for the user's consent in one space ahead of the tasks of another space.
# It covers TASK-1, TASK-2.
about: Background tabs compute for two spaces and withdraw consent in one. Pending tasks of that space must not block those of the other.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
spaces: [project, guild]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, count: 6, all: true, role: member, device: hidden}
work:
  - {kind: compute, givers: [owners, people], tasks: 200, workers: 2, withdraw: 0.5}
