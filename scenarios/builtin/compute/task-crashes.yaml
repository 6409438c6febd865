# This scenario has slow jobs, so that most crashes find tasks open, and a cheater, so that some find a dispute or a revisit.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-1, NODE-2, I24.
about: >-
  Requesters, workers and the validator crash while private tasks run. Every stored task must resume and finish, also after its disk was
  full.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 3, role: member, device: laptop}
  - {name: workers, count: 7, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: cheaters, count: 1, role: member, device: laptop, liar: {kind: cheater, after: 2}}
work:
  - kind: tasks
    workers: [workers, cheaters]
    validators: [validators]
    requesters: [requesters]
    tasks: 90
    burst: 3
    size: 48
    verify: [quorum, adaptive, spot-check, validator, bisection]
    steps: 32
    deadline: 1m
    lease: 3s
    cancel: 0.1
faults:
  - {kind: tab-crash, groups: [requesters, workers, validators], begin: 6s, end: 28s, times: 2, restart: {least: 200ms, most: 2s}}
  - {kind: power-loss, groups: [requesters], begin: 6s, end: 28s, times: 2, restart: {least: 200ms, most: 2s}}
  - {kind: torn-step, groups: [requesters], begin: 6s, end: 28s, times: 2, restart: {least: 200ms, most: 2s}}
  - {kind: full-disk, groups: [requesters], begin: 12s, end: 17s}
