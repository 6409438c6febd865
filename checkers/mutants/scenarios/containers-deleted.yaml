about: Users delete the rooms and messages to which they have added files. The content must leave the disks after five minutes.
nodes: 4
duration: 10s
tail: 10m
charters: [{space: project, version: 2}] # which has no trash
groups:
  - {name: people, role: owner}
work:
  - {kind: apps, apps: [chat, messenger], operations: 30, deletes: 0.5}
