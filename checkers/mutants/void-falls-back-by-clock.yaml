about: When a register's winner is invalidated, the write with the greatest logical clock takes its place, and not the latest.
file: node/crdt/register.go
find: |-
  (*r.losers)[i].compare(l) < 0
replace: |-
  (*r.losers)[i].op.Clock < l.op.Clock
scenario: checkers/mutants/scenarios/invalidated-winner.yaml
caught_by: convergence
silent: [policy, durability]
