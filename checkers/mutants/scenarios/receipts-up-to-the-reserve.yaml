about: Bob gives a receipt for each of Ann's messages, until only his reserve is free. He then writes nearly as much as it must hold.
duration: 30s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 1, role: member}
work:
  - {kind: chat, groups: [ann], operations: 200, until: 15s}
  - {kind: graph, groups: [bob], operations: 32, from: 20s}
faults:
  - {kind: full-disk, groups: [bob], begin: 0s, end: 30s, room: 80000, reclaim: 35s, reported: true}
