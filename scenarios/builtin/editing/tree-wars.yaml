# This scenario has clients on both sides of a partition move the same tree nodes under each other while owners revoke their roles, so all
# later moves must be redone. Some hosts run a node release without trees.
# It covers VM-3, VM-4, VER-4.
about: Both sides of a partition edit an outline, a table and a date. Meanwhile owners revoke the editors' roles.
nodes: 24
duration: 16s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: arrangers, count: 12, role: member}
  - {name: old, count: 3, kernel: 1, role: member}
work:
  - {kind: outline, groups: [owners, arrangers], operations: 900}
  - {kind: roles, of: [arrangers], revoke: 0.8}
faults:
  - {kind: partition, share: 0.5, begin: 3s, end: 12s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
