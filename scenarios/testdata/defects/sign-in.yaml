about: Users take turns on a host of v0.1 while its client watches a sealed space. The node panics, so the run fails.
duration: 8s
spaces: [club]
charters: [{space: club, sealed: shared}]
groups:
  - {name: people, count: 3, role: owner}
  - {name: old, count: 1, role: member, build: v0.1}
  - {name: strangers, count: 1}
work:
  - {kind: chat, groups: [people], operations: 10}
  - {kind: readers, groups: [old], operations: 20, visitors: [strangers]}
