about: No move is finished until four placements are in force; the old beacons still serve, so that nobody waits.
file: node/replica/quorums.go
find: |-
  len(s.inForce) == 1 || now < s.retiring
replace: |-
  len(s.inForce) <= 3 || now < s.retiring
scenario: false-suspicion
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
