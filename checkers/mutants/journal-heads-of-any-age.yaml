about: Operations that were merged stay heads for ever.
file: node/journal/log.go
find: "l.named.set(c)"
replace: "if len(l.trial) == 1 {\n\t\t\t\tl.named.set(c)\n\t\t\t}"
scenario: calm-day
nodes: 20
caught_by: convergence
silent: [policy, compute, durability]
