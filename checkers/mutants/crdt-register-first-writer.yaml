about: A register keeps its first writer.
file: node/crdt/register.go
find: |-
  if r.winner.compare(m) < 0 {
replace: |-
  if r.winner.compare(m) > 0 {
scenario: calm-day
nodes: 20
caught_by: convergence
silent: [policy, compute, delivery, durability]
