about: The first turn of periodic work comes two thousand periods late.
file: node/kernel/scheduler.go
find: |-
  bits.Mul64(x>>33<<33, uint64(period))
replace: |-
  bits.Mul64(x>>33<<33, uint64(period)<<11)
scenario: calm-day
nodes: 30
caught_by: reconciliation
silent: [policy, compute]
