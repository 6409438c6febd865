# It covers NODE-4, REP-3, APP-MESSENGER, APP-CHAT.
about: Users share files, which must stay. Authors leave, phones fill up and a beacon loses its disk.
nodes: 16
duration: 40s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [vault, project]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, spaces: [vault], role: member}
  - {name: leavers, count: 2, spaces: [vault], role: member}
  - {name: peers, count: 4, spaces: [project], role: member}
  - {name: phones, count: 2, spaces: [project], role: member}
  - {name: beacons, count: 3, kernel: newest, all: true, beacon: true}
work:
  - {kind: apps, groups: [owners, people, leavers], apps: [chat, messenger], operations: 140, users: 12, canaries: true}
  - {kind: apps, groups: [peers, phones], apps: [chat, messenger], operations: 140}
faults:
  - {kind: power-loss, groups: [leavers], begin: 15s, restart: {least: 25s}}
  - {kind: lost-disk, begin: 20s, end: 26s, groups: [beacons]}
  - {kind: tab-crash, groups: [peers], begin: 6s, end: 14s, restart: {least: 200ms, most: 1s}}
  - {kind: full-disk, groups: [phones], room: 400000, reclaim: 35s, reported: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: beacons cannot tell which sealed operations are on an element}
placements:
  - {space: vault, on: [beacons]}
charters:
  - {space: vault, sealed: shared}
