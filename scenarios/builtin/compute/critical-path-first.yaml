# This scenario has bursts of more tasks than two workers take at once.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers NODE-6.
about: >-
  Compute tasks for a goal's critical path go first. Users change the estimates, and with them that path, while the tasks wait for workers.
nodes: 8
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 1, role: member, device: laptop}
  - {name: workers, count: 2, role: member, device: laptop}
work:
  - {kind: apps, groups: [owners, requesters], apps: [goals]}
  - kind: tasks
    workers: [workers]
    requesters: [requesters]
    tasks: 120
    burst: 40
    kernels: [prefixsum.u32]
    priorities: [0, 4, 9]
    deadline: 1m
    linked: 0.7
