about: An owner that cannot reach one beacon assumes that it is offline itself.
file: node/replica/failure_detector.go
find: |-
  2*len(absent) >= len(p.Beacons)
replace: |-
  3*len(absent) >= len(p.Beacons)
scenario: beacon-replacement
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
