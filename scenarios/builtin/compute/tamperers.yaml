# This scenario has Byzantine nodes in every part that signs messages: workers, a requester and a voter.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers SEC-2, SEC-3, TASK-3, I15, I23, I25.
about: Nodes sign messages with one altered field. Tasks must get right results, and writes must become final.
nodes: 20
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, site: EU, beacon: true}
  - {name: second, count: 1, kernel: newest, all: true, site: NA, beacon: true}
  - {name: third, count: 1, kernel: newest, all: true, site: AP, beacon: true}
  - {name: fourth, count: 1, kernel: newest, all: true, beacon: true, liar: {kind: tamperer}}
  - {name: requesters, count: 5, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: tamperers, count: 3, role: member, device: laptop, liar: {kind: tamperer}}
work:
  - {kind: chat, groups: [owners, people], authors: 10, operations: 30}
  - {kind: finality, groups: [people], authors: 10, operations: 30}
  - {kind: compute, lenders: [workers, tamperers], givers: [requesters, tamperers], tasks: 8, quorum: 4, workers: 7}
  - {kind: compute, lenders: [workers, tamperers], givers: [requesters, tamperers], tasks: 8, quorum: 4, workers: 7, commit_reveal: true}
  - kind: tasks
    workers: [workers, tamperers]
    validators: [validators]
    requesters: [requesters]
    tasks: 160
    size: 16
    verify: [bisection]
    steps: 4
    deadline: 1m
    lease: 2s
  - {kind: tasks, requesters: [requesters, tamperers], tasks: 30, verify: [quorum, validator], deadline: 1m, lease: 2s}
waive:
  - {checker: linearizability, why: the scenario makes no quorum read}
placements:
  - {space: project, on: [first, second, third, fourth], beacons: 4}
