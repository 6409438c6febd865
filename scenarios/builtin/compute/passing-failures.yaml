# This scenario has as many workers as the quorum, so that none can stand in for another.
# It covers TASK-1, TASK-4.
about: For a few seconds one worker gets an altered model and the other has no GPU. The public tasks of that time must still settle.
nodes: 10
duration: 14s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 1, role: member, device: laptop}
  - {name: poisoned, count: 1, role: member, device: laptop}
work:
  - {kind: compute, lenders: [workers, poisoned], givers: [requesters], tasks: 12, workers: 2, kernels: [chat.classify]}
faults:
  - {kind: poisoned-model, groups: [poisoned], end: 10s}
  - {kind: gpu-loss, groups: [workers], begin: 10s, end: 13s}
