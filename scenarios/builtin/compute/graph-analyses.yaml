# This scenario has requesters who write in private rooms, and who crash while their analyses run.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, TASK-4, SEC-3.
about: >-
  Workers search, group and rank the graph while users change it. Results must equal gonum's despite a cheater and crashes, and private
  rooms must stay out of the inputs.
nodes: 12
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: cheaters, count: 1, role: member, device: laptop, liar: {kind: cheater, after: 2}}
work:
  - {kind: apps, groups: [owners, requesters], apps: [goals, hub], operations: 90}
  - {kind: apps, groups: [requesters], apps: [messenger], operations: 30}
  - kind: tasks
    workers: [workers, cheaters]
    validators: [validators]
    requesters: [requesters]
    tasks: 72
    burst: 3
    kernels: [analyze_reach, analyze_components, analyze_ranks, analyze_dependencies, analyze_task_groups, analyze_priorities]
    verify: [quorum, adaptive, spot-check, validator, bisection]
    deadline: 1m
    linked: 0.2
faults:
  - {kind: tab-crash, groups: [requesters], begin: 10s, end: 17s, restart: {least: 200ms, most: 500ms}}
