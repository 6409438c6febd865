about: While a space moves, its old beacons are not waited for.
file: node/replica/round.go
find: |-
  range r.space.inForce {
replace: |-
  range r.space.inForce[len(r.space.inForce)-1:] {
scenario: space-migration
nodes: 30
seeds: 8
caught_by: durability
silent: [policy, convergence]
