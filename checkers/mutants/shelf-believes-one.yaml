about: One holder's word that nothing is new makes a copy fresh.
file: node/replica/shelf.go
find: |-
  len(c.holders) == 1 {
replace: |-
  len(c.holders) >= 1 {
scenario: nothing-new
nodes: 30
caught_by: availability
silent: [policy, convergence]
