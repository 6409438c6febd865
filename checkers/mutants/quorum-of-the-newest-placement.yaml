about: While a space moves, its old beacons are not waited for.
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
