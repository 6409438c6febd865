about: One beacon of three is a quorum.
file: node/replica/quorum_round.go
find: |-
  agree < p.Acks {
replace: |-
  agree < n/2 {
scenario: minority
nodes: 30
caught_by: availability
silent: [policy, convergence]
