# Right: a referee's output convicts a worker that has altered only an index.
duration: 8s
groups:
  - {name: boss, count: 1, role: owner, device: laptop}
  - {name: farm, count: 2, role: member, device: laptop}
  - {name: cheat, count: 1, role: member, device: laptop, liar: {kind: cheater, numbers: index}}
work:
  - {kind: tasks, requesters: [boss], workers: [farm, cheat], tasks: 10, size: 300, kernels: [cosine.topk], verify: [adaptive]}
