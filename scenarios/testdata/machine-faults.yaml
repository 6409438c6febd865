about: Hosts of this build and of a compiled old release sleep, have their disks stall, and are restored from a backup.
duration: 12s
groups:
  - {name: owners, count: 1, role: owner}
  - {name: new, count: 1, role: member}
  - {name: old, count: 1, role: member, build: v0.2}
  - {name: rest, count: 1, role: member}
work: [{kind: chat, operations: 40}]
faults:
  - {kind: sleep, groups: [new, old], begin: 3s, end: 6s, least: 2s}
  - {kind: stalled-disk, groups: [new, old], begin: 5s, end: 8s}
  - {kind: restored-disk, groups: [new, old], backup: 3s, begin: 10s, end: 11s, restart: 200ms}
