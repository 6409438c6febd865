about: Who takes a reaction back names its first addition alone, so that one given by a double click stays.
file: node/app/chat/reactions.go
find: d.Add(m)
replace: m.Dots = m.Dots[:1]; d.Add(m)
scenario: households
nodes: 60
caught_by: convergence
silent: [policy, compute, delivery, durability]
