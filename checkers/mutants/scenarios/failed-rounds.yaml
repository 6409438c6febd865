about: A client keeps writing while all beacons are down for longer than a round lasts. Its writes must become durable afterwards.
duration: 45s
groups:
  - {name: writer, count: 1, role: owner}
  - {name: others, count: 2, role: member}
  - {name: beacons, count: 3, beacon: true}
node:
  limits: {quorum_writes: 2}
placements:
  - {space: project, on: [beacons]}
work:
  - {kind: graph, groups: [writer], operations: 60}
faults:
  - {kind: power-loss, groups: [beacons], begin: 5s, end: 45s, restart: {least: 39s}}
