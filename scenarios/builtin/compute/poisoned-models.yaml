# This scenario has public and private tasks share the workers' model caches.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-4, VER-2, SEC-3.
about: Some workers download an altered model file. They must decline the inference, and fetch the model again later.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: poisoned, count: 4, role: member, device: laptop}
work:
  - {kind: compute, lenders: [workers, poisoned], givers: [people], kernels: [chat.classify]}
  - {kind: tasks, workers: [workers, poisoned], requesters: [requesters], tasks: 50, size: 4, kernels: [chat.classify], deadline: 1m}
faults:
  - {kind: poisoned-model, groups: [poisoned], end: 16s}
