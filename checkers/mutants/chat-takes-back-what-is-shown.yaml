about: Who takes a reaction back names the additions that were shown to her, not those of her own that the disk does not have yet.
file: node/app/chat/reactions.go
find: "m.Dots = s.Graph.Observed(m, s.Pending)"
replace: "m.Dots = s.Graph.Observed(m, nil)"
scenario: households
nodes: 60
caught_by: convergence
silent: [policy, compute, delivery, durability]
