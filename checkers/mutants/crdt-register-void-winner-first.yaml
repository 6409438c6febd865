about: When the winner of a register turns void, the earliest write takes its place.
file: node/crdt/register.go
find: |-
  if (*r.losers)[i].compare(l) < 0 {
replace: |-
  if (*r.losers)[i].compare(l) > 0 {
scenario: revoked
caught_by: convergence
silent: [policy, compute, delivery, durability]
