# This scenario has most workers withdraw their consent, and all of them restart.
# It covers TASK-2, NODE-2.
about: Workers withdraw consent, and their tabs crash while tasks arrive. No node may compute without its user's consent.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: lenders, share: 0.3, role: member, device: laptop}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 40}
  - {kind: compute, givers: [people], tasks: 70, size: 64, workers: 5, withdraw: 0.8}
faults:
  - {kind: tab-crash, groups: [lenders], begin: 15s, end: 29s, times: 3, restart: {least: 300ms, most: 1.5s}}
  - {kind: bad-disk, groups: [lenders], begin: 15s, end: 29s, records: 0.2, restart: {least: 300ms, most: 1.5s}}
