# On kernel 3 a broadcast reaches all whatever the fanout, and no scenario lives by comparing: there it is gossip-period-tripled.
about: Heads are compared only every third period, where a scenario lives by comparing.
file: node/boot.go
find: |-
  n.scheduler.Every(compareHeads, n.cfg.Period, n.out)
replace: |-
  n.scheduler.Every(compareHeads, 3*n.cfg.Period, n.out)
scenario: slow-gossip
set: {kernel: 2}
caught_by: delivery
silent: [policy, convergence, compute]
