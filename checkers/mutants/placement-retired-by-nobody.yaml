about: No move is finished until four placements are in force; the old beacons still serve, so that nobody waits.
file: node/replica/quorums.go
find: |-
  len(s.active) == 1 || now < s.nextRetireAt
replace: |-
  len(s.active) <= 3 || now < s.nextRetireAt
scenario: false-suspicion
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
