# This scenario has nodes miss two releases while they are offline.
#
# Most writes come in the first ten seconds, so that there are records to migrate afterwards.
# It covers VER-2, VER-4, VM-7.
about: >-
  Nodes stay offline for two releases. They keep writing on release 2, while others move through the released code to this build. They
  return on this build, and their old disks and unsent writes must survive.
nodes: 14
duration: 36s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: travellers, count: 2, kernel: 2, later: [newest], role: member}
  - {name: regulars, count: 3, kernel: 2, later: [v0.1, newest], role: member}
work:
  - {kind: graph, groups: [people], operations: 160, until: 10s}
  - {kind: graph, groups: [people, travellers, regulars], operations: 100}
  - {kind: chat, groups: [people, travellers, regulars, owners]}
  - {kind: graph, groups: [travellers], operations: 30, from: 9s, until: 26s}
faults:
  - {kind: offline, groups: [travellers], begin: 8s, end: 32s}
  - {kind: tab-crash, groups: [regulars], begin: 11s, end: 15s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [regulars], begin: 19s, end: 24s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [travellers], begin: 27s, end: 28s, restart: {least: 50ms}}
  - {kind: tab-crash, groups: [travellers], begin: 30s, end: 31s, restart: {least: 50ms}} # the next boot has only the migrated marks to go by
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
assert:
  - {name: records-migrated, metric: records migrated, at_least: 1}
