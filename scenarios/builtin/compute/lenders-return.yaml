# This scenario has intact disks, so no node has a reason to doubt its stored consent record.
# It covers TASK-2, NODE-2.
about: Workers withdraw consent, half of them give it again, and tabs crash. Both decisions must survive the restart.
nodes: 24
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.5, role: member, device: laptop}
work:
  - {kind: compute, givers: [people], tasks: 20, withdraw: 1.0, once: true}
faults:
  - {kind: tab-crash, groups: [lenders], begin: 26s, end: 29s, restart: {least: 300ms, most: 1s}}
