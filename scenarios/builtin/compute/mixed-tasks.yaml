# This scenario has old nodes as most of the network, so that terms and evidence pass through them.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers VER-4, TASK-3, I26.
about: Private and public tasks run among nodes of all three releases. The older ones must keep and forward terms and evidence.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: 2, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: validators, count: 1, role: admin, device: desktop}
  - {name: old, count: 5, kernel: 1, role: member, device: laptop}
  - {name: cheaters, count: 2, role: member, device: laptop, liar: {kind: cheater, after: 4}}
work:
  - {kind: compute, lenders: [workers, old], givers: [people, requesters], tasks: 12}
  - kind: tasks
    workers: [workers, cheaters]
    validators: [validators]
    requesters: [requesters]
    tasks: 60
    verify: [quorum, validator]
    deadline: 1m
