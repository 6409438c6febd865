# This scenario has a clique that is one short of the quorum, and whose members gain a device whenever they lose a disk.
#
# The tasks have a deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow
# one.
# It covers TASK-3, SEC-3, I23.
about: >-
  Two workers agree on wrong outputs of private tasks, and the quorum is three. They must never prevail, and a majority must convict nobody.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: laptop}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: clique, count: 2, role: member, device: laptop, liar: {kind: cheater, clique: true}}
work:
  - {kind: tasks, workers: [workers, clique], requesters: [requesters], tasks: 80, quorum: 3, deadline: 1m}
faults:
  - {kind: lost-disk, begin: 8s, end: 20s, groups: [clique], times: 2, restart: {least: 200ms, most: 500ms}}
