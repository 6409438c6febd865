# This scenario has workers who cheat too rarely for a streak of good results to mean anything.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23, I25.
about: >-
  Most workers cheat on 1 % of their jobs, under adaptive replication. The audit floor must keep checking them, and a conviction must reopen
  their results.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 1, role: member, device: laptop}
  - {name: workers, count: 2, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: cheaters, count: 8, role: member, device: laptop, liar: {kind: cheater, rate: 0.01}}
work:
  - kind: tasks
    workers: [workers, cheaters]
    validators: [validators]
    requesters: [requesters]
    tasks: 750
    kernels: [prefixsum.u32]
    verify: [adaptive]
    deadline: 1m
