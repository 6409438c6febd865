about: An owner who misses one beacon takes herself for offline.
file: node/replica/failure_detector.go
find: |-
  2*len(absent) >= len(p.Beacons)
replace: |-
  3*len(absent) >= len(p.Beacons)
scenario: beacon-replacement
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
