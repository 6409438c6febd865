about: A client keeps writing while all beacons are offline for longer than a round lasts. Its writes must become durable afterwards.
duration: 25s
groups:
  - {name: writer, count: 1, role: owner}
  - {name: others, count: 2, role: member}
  - {name: beacons, count: 3, beacon: true}
placements:
  - {space: project, on: [beacons]}
work:
  - {kind: graph, groups: [writer], operations: 60}
faults:
  - {kind: offline, groups: [beacons], begin: 5s}
