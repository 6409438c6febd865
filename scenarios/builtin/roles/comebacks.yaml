# This scenario revokes clients whose tabs have crashed and restarted. They continue in a second chain, and the revokers have seen all of
# the first.
# It covers SEC-1, VM-4, I19.
about: Clients restart, then lose their roles behind a partition and keep writing.
nodes: 24
duration: 16s
sample: 2s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: graph, operations: 500}
  - {kind: roles, changes: 24, revoke: 0.8}
faults:
  - {kind: tab-crash, groups: [people], begin: 2s, end: 4s, times: 1, restart: {least: 100ms, most: 500ms}}
  - {kind: partition, share: 0.5, begin: 5s, end: 14s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
