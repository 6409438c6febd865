# This scenario has six operands of 96 KiB. The roomy workers can keep all, the cramped ones two, and the bare one none.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, TASK-3, SEC-1, NODE-4, I22.
about: >-
  Workers with little room keep operands in a sealed space. A disk is damaged. Each worker must stay within its limit, and compute
  only with the right bytes.
nodes: 10
duration: 24s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: requesters, count: 1, role: owner, device: laptop}
  - {name: people, role: member}
  - {name: roomy, count: 2, role: member, device: laptop}
  - {name: damaged, count: 1, role: member, device: laptop}
  - {name: cramped, count: 2, role: member, device: laptop}
  - {name: bare, count: 1, role: member, device: laptop}
  - {name: cheaters, count: 1, role: member, device: laptop, liar: {kind: cheater, after: 4}}
work:
  - {kind: chat, groups: [people], operations: 4, canaries: true}
  - kind: tasks
    workers: [roomy, damaged, cheaters]
    requesters: [requesters]
    tasks: 50
    shape: 4x96x1024
    operands: 6
    kernels: [matmul.i8]
    verify: [quorum, adaptive, spot-check]
    deadline: 1m
  - {kind: tasks, workers: [cramped], operand_bytes: 200 KiB, requesters: [requesters], tasks: 4, shape: 1x2000x3, deadline: 1m}
  - {kind: tasks, workers: [bare], operand_bytes: 0, requesters: [requesters], tasks: 4, kernels: [prefixsum.u32], deadline: 1m}
faults:
  - {kind: tab-crash, groups: [requesters, roomy], begin: 12s, end: 18s, restart: {least: 200ms, most: 1s}}
  - {kind: bad-disk, groups: [damaged], prefix: cache/operand/, records: 0.2, begin: 14s, end: 17s, restart: {least: 200ms, most: 1s}}
charters:
  - {space: project, sealed: shared}
assert:
  - {metric: private tasks failed, equals: 0}
  - {metric: operand bytes fetched again, above: 0}
