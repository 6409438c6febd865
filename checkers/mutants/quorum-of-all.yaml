about: A round waits for all beacons, so that the loss of one stops the space.
file: node/replica/quorum_round.go
find: |-
  agree < p.Acks {
replace: |-
  agree < n {
scenario: minority
nodes: 30
caught_by: availability
silent: [policy, convergence, linearizability]
