about: A read without a quorum is not answered with unknown until the beacons are back.
file: node/replica/quorums.go
find: |-
  r.until = now + patience
replace: |-
  r.until = now + 8*patience
scenario: all-beacons-down
nodes: 30
caught_by: availability
silent: [policy, convergence, durability, linearizability]
