about: Offline users evict the operations of others to write on full disks, and restart. Their writes then wait for parents, and must not be dropped.
duration: 16s
node: {limits: {journal_waiting: 1}}
groups:
  - {name: away, count: 2, role: member}
  - {name: others, count: 8, role: owner}
work:
  - {kind: chat, groups: [away, others], operations: 150}
faults:
  - {kind: offline, groups: [away], begin: 7s, end: 15s}
  - {kind: full-disk, groups: [away], begin: 7s, end: 15s}
  - {kind: tab-crash, groups: [away], begin: 13s, end: 14s, restart: {least: 100ms}}
