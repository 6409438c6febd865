about: A read without a quorum waits for the beacons to return instead of reporting an unknown outcome.
file: node/replica/quorums.go
find: |-
  r.deadline = now + roundTimeout
replace: |-
  r.deadline = now + 8*roundTimeout
scenario: all-beacons-down
nodes: 30
caught_by: availability
silent: [policy, convergence, durability, linearizability]
