# It covers NODE-4, SEC-1.
about: Users delete files over seven minutes. Their content must leave all disks, even of beacons that hold no keys.
nodes: 16
duration: 7m
sample: 3m30s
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
  - {kind: apps, groups: [owners, people, leavers], apps: [chat, messenger], operations: 160, users: 12, canaries: true}
  - {kind: apps, groups: [peers, phones], apps: [chat, messenger], operations: 160}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: beacons cannot tell which sealed operations are on an element}
placements:
  - {space: vault, on: [beacons]}
charters:
  - {space: vault, sealed: shared, retention: 4m}
