about: Heads are compared a third as often as configured.
file: node/boot.go
find: Every(compareHeads, n.cfg.Period, n.out)
replace: |-
  Every(compareHeads, 3*n.cfg.Period, n.out)
scenario: calm-day
nodes: 30
caught_by: reconciliation
silent: [policy, compute, durability]
