# It covers APP-EDITOR.
about: Users edit the same few blocks under partitions. Each must be shown what was meant.
nodes: 8
duration: 24s
sample: 6s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: ann, count: 1, kernel: newest, role: member}
  - {name: bob, count: 1, kernel: newest, role: member}
  - {name: remote, count: 1, kernel: newest, role: member}
work:
  - kind: coediting
    groups: [owners, people, remote, bob]
    operations: 200
    users: 5
    moves: [type, type, type, replace, split, merge, insert, delete, row, column, delete-column, retype, wrap, indent, move, same, same,
      same, undo, undo, restore, suggest, suggest, accept, accept, branch, branch, branch]
faults:
  - {kind: partition, groups: [bob, remote], begin: 7s, end: 12s}
  - {kind: partition, groups: [bob, remote], begin: 17s, end: 22s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
