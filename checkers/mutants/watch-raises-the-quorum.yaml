about: A replacement raises the quorum to all beacons.
file: node/replica/failure_detector.go
find: |-
  from.Acks}
replace: |-
  len(from.Beacons)}
scenario: beacon-replacement
nodes: 30
caught_by: durability
silent: [policy, convergence, linearizability]
