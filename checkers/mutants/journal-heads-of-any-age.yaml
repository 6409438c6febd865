about: Operations that were merged stay heads for ever.
file: node/journal/log.go
find: "l.hasChild.set(c)"
replace: "if len(l.nextParents) == 1 {\n\t\t\t\tl.hasChild.set(c)\n\t\t\t}"
scenario: calm-day
nodes: 20
caught_by: convergence
silent: [policy, compute, durability]
