# This scenario interrupts transfers by a crash, and by an outage that is long enough for links to time out.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, I24.
about: Inputs and outputs of a megabyte cross slow links that break. Transfers must resume where they stopped.
nodes: 12
duration: 1m15s
sample: 15s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
work:
  - kind: tasks
    workers: [workers]
    requesters: [requesters]
    tasks: 4
    size: 262144
    kernels: [prefixsum.u32]
    deadline: 1m30s
    lease: 45s
faults:
  - {kind: slow, groups: [requesters], begin: 5s, bandwidth: 500000.0}
  - {kind: offline, groups: [requesters], begin: 40s, end: 1m13s}
  - {kind: tab-crash, groups: [requesters], begin: 25s, end: 38s, restart: {least: 200ms, most: 1s}}
