# This scenario restarts hosts between their backup and its restore, so that the restore takes back a whole boot.
about: Disks are put back to an earlier state, as from a backup. Their nodes must fetch what they wrote since, and never sign over it.
nodes: 12
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: tab-crash, share: 1.0, begin: 4s, end: 6s, restart: {least: 300ms}}
  - {kind: restored-disk, share: 1.0, begin: 10s, end: 11s, backup: 4s, at_once: 3, restart: {least: 300ms}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
