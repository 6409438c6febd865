# This scenario lowers the limits of private tasks, one of which otherwise takes tens of thousands of tasks to reach.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-2, I16.
about: Requesters keep only two finished tasks, and workers queue one job. A forgotten task must not run again after a restart.
nodes: 10
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 3, role: member, device: laptop}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 48, burst: 4, deadline: 1m}
faults:
  - {kind: tab-crash, groups: [requesters], begin: 12s, restart: {least: 100ms, most: 300ms}}
node: {limits: {tasks_kept: 2, tasks_busy_workers: 2, tasks_assigned: 1}}
