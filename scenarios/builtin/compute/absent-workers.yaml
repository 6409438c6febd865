# This scenario has tasks with fewer retries than there are bad workers to draw, and a deadline of three leases.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, I24.
about: Most workers have closed their tabs or lost their GPUs. Every task must still reach the one that is left.
nodes: 12
duration: 1m30s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 1, role: member, device: laptop}
  - {name: absent, count: 3, role: member, device: laptop}
  - {name: broken, count: 2, role: member, device: laptop}
work:
  - kind: tasks
    workers: [workers, absent, broken]
    requesters: [requesters]
    tasks: 30
    kernels: [prefixsum.u32]
    quorum: 1
    deadline: 30s
    retries: 2
faults:
  - {kind: tab-crash, groups: [absent], begin: 5s, end: 1m27s, restart: {least: 1m20s, most: 1m21s}}
  - {kind: gpu-loss, groups: [broken], begin: 5s}
