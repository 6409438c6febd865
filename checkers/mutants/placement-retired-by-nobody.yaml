about: No reconfiguration completes until four placements are active. The old beacons still serve, so no request is delayed.
file: node/replica/quorums.go
find: |-
  len(s.active) == 1 || now < s.nextRetireAt
replace: |-
  len(s.active) <= 3 || now < s.nextRetireAt
scenario: false-suspicion
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
