# Many tasks share a link. Their data waits for send credit, but under v0.4 it overfills the link's buffer.
duration: 7s
network: {kind: fixed, latency: 20ms, up: 8 Mbit/s, down: 100 Mbit/s}
spaces: [project, lobby, yard]
groups:
  - {name: boss, count: 1, all: true, role: owner, device: laptop}
  - {name: farm, count: 1, all: true, role: member, device: laptop}
work:
  - {kind: tasks, requesters: [boss], workers: [farm], tasks: 32, burst: 8, kernels: [prefixsum.u32], size: 120000, quorum: 1, lease: 60s}
