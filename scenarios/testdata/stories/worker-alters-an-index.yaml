# Right: a worker that gives the last place of a top-k to another vector, with the right score, is outvoted or convicted.
duration: 10s
groups:
  - {name: boss, count: 1, role: owner, device: laptop}
  - {name: farm, count: 2, role: member, device: laptop}
  - {name: cheat, count: 1, role: member, device: laptop, liar: {kind: cheater, numbers: index}}
work:
  - {kind: tasks, requesters: [boss], workers: [farm, cheat], tasks: 30, size: 300, kernels: [cosine.topk]}
