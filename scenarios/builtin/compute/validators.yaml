# This scenario has requesters without a device, who depend on validators. Half of the tasks are always recomputed.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23, I25.
about: Validators recompute the results of workers, some of whom cheat together. One requester's evidence must convict a cheater for all.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 4, role: member}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: validators, count: 2, role: admin, device: desktop}
  - {name: clique, count: 4, role: member, device: laptop, liar: {kind: cheater, rate: 0.5, clique: true, after: 8}}
work:
  - kind: tasks
    workers: [workers, clique]
    validators: [validators]
    requesters: [requesters]
    tasks: 100
    verify: [validator]
    deadline: 1m
  - {kind: tasks, requesters: [requesters], tasks: 100, verify: [validator], audit: 0.25, deadline: 1m}
