about: What changed while nobody watched is never told to who watches later.
file: node/graph/graph.go
find: "if len(g.watches) > 0 && g.changedSet.add(e) {"
replace: "if g.changedSet.add(e) && len(g.watches) > 0 {"
scenario: chat-day
nodes: 24
caught_by: convergence
silent: [policy, compute, delivery, durability]
