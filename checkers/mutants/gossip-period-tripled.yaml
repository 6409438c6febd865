about: Heads are compared a third as often as configured.
file: node/node.go
find: Every(compareHeads, n.cfg.Period, n.out)
replace: |-
  Every(compareHeads, 3*n.cfg.Period, n.out)
scenario: calm-day
nodes: 60
set: {kernel: 2, fanout: "1", gossip: "30s"}
caught_by: delivery
silent: [policy, compute, durability]
