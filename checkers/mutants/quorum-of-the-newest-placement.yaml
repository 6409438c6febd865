about: During a reconfiguration, rounds do not wait for the old beacons.
file: node/replica/quorum_round.go
find: |-
  range r.space.active {
replace: |-
  range r.space.active[len(r.space.active)-1:] {
scenario: space-migration
nodes: 30
seeds: 8
caught_by: durability
silent: [policy, convergence]
