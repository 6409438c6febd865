# This scenario has offline clients with corrupted disks import a backup.
# It covers VM-7, APP-CHAT.
about: Offline clients with corrupted disks import a backup of their space. They watch its chat channels during the import.
nodes: 30
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: travellers, count: 8, role: member}
work:
  - {kind: chat, groups: [owners, people], operations: 200, channels: 2}
  - {kind: backups, groups: [travellers], operations: 160, watch: true}
faults:
  - {kind: offline, groups: [travellers], begin: 12s, end: 28s}
  - {kind: bad-disk, groups: [travellers], begin: 14s, end: 24s, restart: {least: 300ms, most: 1.5s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
