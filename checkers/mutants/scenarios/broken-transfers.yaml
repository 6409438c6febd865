about: Large inputs cross a slow link to the only worker. The requester restarts twice, and later the link times out.
duration: 70s
groups:
  - {name: owners, count: 2, role: owner}
  - {name: requesters, count: 1, role: member}
  - {name: workers, count: 1, role: member, device: laptop}
  - {name: people, count: 2, role: member}
faults:
  - {kind: slow, groups: [requesters], begin: 3s, bandwidth: 200000}
  - {kind: tab-crash, groups: [requesters], begin: 20s, end: 21s, restart: {least: 500ms}}
  - {kind: tab-crash, groups: [requesters], begin: 32s, end: 33s, restart: {least: 500ms}}
  - {kind: offline, groups: [workers], begin: 36s, end: 69s}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 4, size: 300000, kernels: [histogram.u32], quorum: 1, lease: 2m, deadline: 5m}
