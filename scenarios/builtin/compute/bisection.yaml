# This scenario also has plain jobs, with outputs of one message and of several chunks, for the stallers' other actions. One result settles
# those, so that no second worker hides a bad one.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23, I24, I25.
about: Workers falsify one of 256 steps, and some stall the dispute. A referee must settle each dispute by computing a single step.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 4, role: member, device: laptop}
  - {name: workers, count: 5, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: cheaters, count: 2, role: member, device: laptop, liar: {kind: cheater}}
  - {name: stallers, count: 3, role: member, device: laptop, liar: {kind: staller}}
work:
  - kind: tasks
    workers: [workers, cheaters, stallers]
    validators: [validators]
    requesters: [requesters]
    tasks: 20
    size: 48
    verify: [bisection]
    steps: 256
    deadline: 1m
    lease: 4s
  - {kind: tasks, requesters: [requesters], tasks: 60, kernels: [histogram.u32], quorum: 1, deadline: 1m, lease: 2s}
  - {kind: tasks, requesters: [requesters], tasks: 20, size: 5000, kernels: [prefixsum.u32], quorum: 1, deadline: 1m, lease: 2s}
