# This scenario is one layer of a language model: 200 batches of 32 tokens times weights of 768×3,072, which take 9.4 MB. The
# workers of v0.7 get only the small tasks of the second workload. A run with fewer nodes has fewer workers, and ten tasks for each.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, TASK-2, VER-4, I24.
about: >-
  Twenty workers multiply by the same weights while their tabs close and open. The weights must reach each worker that keeps its disk once,
  and none of v0.7.
nodes: 23
duration: 1m30s
sample: 10s
network: {jitter: 0.2, loss: 0.001, bandwidth: true}
groups:
  - {name: requester, count: 1, role: owner, up: 200 Mbit/s}
  - {name: workers, role: member, device: laptop}
  - {name: old, count: 2, role: member, device: laptop, build: v0.7}
work:
  - {kind: tasks, workers: [workers], requesters: [requester], tasks: 200, for_workers: 20, shape: 32x768x3072, operands: 1, deadline: 1m20s}
  - {kind: tasks, workers: [old], requesters: [requester], tasks: 10, kernels: [prefixsum.u32], deadline: 1m}
faults:
  - {kind: closed-tab, groups: [workers], begin: 8s, end: 50s, scale: 20s, restart: {least: 1s, most: 4s}}
assert:
  - {metric: private tasks failed, equals: 0}
  - {metric: operand copies, above: 1}
