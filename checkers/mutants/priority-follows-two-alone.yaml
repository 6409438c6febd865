about: A keeper follows only two of the full beacons, even if one of them is dead.
file: node/replica/priority_subgraph.go
find: |-
  s.rotateHolders(s.source(id).Beacons)
replace: |-
  s.rotateHolders(s.source(id).Beacons)[:2]
scenario: priority-beacons
nodes: 30
caught_by: availability
silent: [policy, convergence]
