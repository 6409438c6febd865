# A requester must believe a validator, so one that cheats has honest workers convicted.
duration: 15s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: workers, count: 3, role: member, device: laptop}
  - {name: judge, count: 1, role: admin, device: laptop, liar: {kind: cheater}}
work:
  - {kind: tasks, requesters: [ann], workers: [workers], validators: [judge], verify: [validator], tasks: 2, kernels: [histogram.u32]}
