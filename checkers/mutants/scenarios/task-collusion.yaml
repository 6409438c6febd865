about: Three of seventeen workers always agree on a wrong output, and the quorum is three. The network is quiet.
duration: 30s
groups:
  - {name: owners, count: 2, role: owner}
  - {name: requesters, count: 1, role: member}
  - {name: workers, count: 14, role: member, device: desktop}
  - {name: clique, count: 3, role: member, device: desktop, liar: {kind: cheater, clique: true}}
work:
  - {kind: tasks, workers: [workers, clique], requesters: [requesters], tasks: 500, kernels: [histogram.u32], quorum: 3, deadline: 10s}
