# This scenario has only honest workers, so any conviction is wrong.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I25.
about: >-
  Honest devices round differently, and accusers forge evidence against them. Their top-k results must agree, and nobody may be convicted.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 3, role: member, device: laptop}
  - {name: workers, count: 3, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: fused, count: 5, role: member, device: fused}
  - {name: accusers, count: 1, role: member, device: laptop, liar: {kind: false-accuser}}
work:
  - kind: tasks
    workers: [workers, fused]
    validators: [validators]
    requesters: [requesters]
    tasks: 90
    size: 300
    kernels: [cosine.topk]
    verify: [quorum, adaptive, spot-check, validator]
    deadline: 1m
  - {kind: tasks, requesters: [accusers], tasks: 16, size: 300, kernels: [cosine.topk], verify: [validator], deadline: 1m}
  - {kind: tasks, requesters: [accusers], tasks: 12, size: 48, verify: [validator], steps: 8, deadline: 1m}
