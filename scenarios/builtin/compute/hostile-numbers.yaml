# This scenario has a faulty worker that only quorums check, so that it stays in use, and some that a validator checks too.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23, I25.
about: Workers return NaN, infinities and wrong shapes. Of their errors at the tolerance's edge, only those within it may count.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 1, role: member, device: laptop}
  - {name: workers, count: 3, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: faulty, count: 1, role: member, device: phone, liar: {kind: cheater, numbers: all, tolerance: 0.0001}}
  - {name: inside, count: 1, role: member, device: laptop, liar: {kind: cheater, numbers: inside}}
  - {name: outside, count: 1, role: member, device: laptop, liar: {kind: cheater, numbers: outside}}
work:
  - {kind: tasks, workers: [workers, faulty, inside, outside], requesters: [requesters], tasks: 60, kernels: [cosine.topk], deadline: 1m}
  - {kind: tasks, requesters: [requesters], tasks: 60, size: 4, kernels: [matmul.f32], compare: tolerance, tolerance: 0.0001, deadline: 1m}
  - kind: tasks
    validators: [validators]
    requesters: [requesters]
    tasks: 20
    kernels: [cosine.topk]
    verify: [validator, adaptive]
    deadline: 1m
    devices: [laptop]
