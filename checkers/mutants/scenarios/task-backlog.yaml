about: Private tasks of three priorities queue up for two slow workers. Some are cancelled, and one worker withdraws.
duration: 30s
groups:
  - {name: owners, count: 2, role: owner}
  - {name: requesters, count: 1, role: member}
  - {name: workers, count: 2, role: member, device: hidden}
  - {name: people, count: 2, role: member}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 80, burst: 20, kernels: [histogram.u32], quorum: 1, priorities: [0, 4, 9], cancel: 0.3, withdraw: 0.5}
