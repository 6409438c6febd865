# This scenario has inputs of one message and of several chunks, and a cheater, so that evidence is sealed too.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, TASK-3, SEC-1, I22.
about: >-
  Private and public tasks run in a sealed space while workers are removed. Only members may get an input or an output, and no disk, beacon
  or note may hold one.
nodes: 18
duration: 24s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: cheaters, count: 1, role: member, device: laptop, liar: {kind: cheater, after: 2}}
  - {name: dismissed, count: 2, role: member, device: phone}
  - {name: strangers, count: 2}
work:
  - {kind: compute, lenders: [workers, dismissed], givers: [requesters], tasks: 8, kernels: [prefixsum.u32, chat.classify], canaries: true}
  - kind: compute
    lenders: [workers]
    givers: [owners]
    tasks: 4
    kernels: [prefixsum.u32, chat.classify]
    canaries: true
    commit_reveal: true
  - {kind: roles, of: [dismissed], changes: 3, revoke: 1.0}
  - kind: tasks
    workers: [workers, dismissed, cheaters]
    validators: [validators]
    requesters: [requesters]
    tasks: 50
    kernels: [prefixsum.u32, chat.classify]
    verify: [quorum, adaptive, spot-check, validator]
    deadline: 1m
    canaries: true
  - {kind: tasks, requesters: [requesters], tasks: 6, size: 12000, kernels: [prefixsum.u32], deadline: 1m, canaries: true}
faults:
  - {kind: tab-crash, groups: [requesters, workers], begin: 10s, end: 20s, restart: {least: 200ms, most: 1s}}
charters:
  - {space: project, sealed: shared}
