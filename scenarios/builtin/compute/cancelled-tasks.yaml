# This scenario has slow devices, on which most cancellations find a job running.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, I24.
about: Users cancel half of their tasks in the middle of a job. The workers must take the next ones.
nodes: 10
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 3, role: member, device: phone}
work:
  - {kind: tasks, workers: [workers], requesters: [requesters], tasks: 40, size: 48, steps: 64, deadline: 1m, cancel: 0.5}
