# This scenario has jobs of many steps, which take long enough to be interrupted.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, TASK-3, I24.
about: >-
  Workers and the validator lose their GPUs in the middle of jobs. The tasks must move elsewhere, and a failure must not count as cheating.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 8, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
work:
  - kind: tasks
    workers: [workers]
    validators: [validators]
    requesters: [requesters]
    tasks: 50
    size: 48
    verify: [quorum, validator, bisection]
    steps: 64
    deadline: 1m
    retries: 32
faults:
  - {kind: gpu-loss, groups: [workers], begin: 7s, end: 25s, count: 4, length: 1.5s}
  - {kind: gpu-loss, groups: [validators], begin: 12s, end: 18s}
