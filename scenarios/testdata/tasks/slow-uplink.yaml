# Right: the inputs of many tasks that share a link wait at their requester, and do not fill the link's buffer.
duration: 8s
network: {kind: fixed, latency: 20ms, up: 1 Mbit/s, down: 100 Mbit/s}
spaces: [project, lobby, yard]
groups:
  - {name: boss, count: 1, all: true, role: owner, device: laptop}
  - {name: farm, count: 1, all: true, role: member, device: laptop}
work:
  - {kind: tasks, requesters: [boss], workers: [farm], tasks: 32, kernels: [prefixsum.u32], size: 30000, quorum: 1, lease: 60s}
