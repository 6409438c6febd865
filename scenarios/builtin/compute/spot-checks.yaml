# This scenario has no validator, so each requester computes its own known answers and convicts only for itself.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23, I25.
about: Workers earn trust and then cheat on every job. Hidden jobs with known answers must expose them, and their results must be revisited.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 5, role: member, device: laptop}
  - {name: cheaters, count: 3, role: member, device: laptop, liar: {kind: cheater, after: 10}}
work:
  - kind: tasks
    workers: [workers, cheaters]
    requesters: [requesters]
    tasks: 360
    kernels: [histogram.u32, matmul.f32]
    verify: [spot-check]
    audit: 0.3
    deadline: 1m
