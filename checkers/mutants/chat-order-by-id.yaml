about: People see messages in the order of their names, not of their creation.
file: node/app/chat/view.go
find: cmp.Or(cmp.Compare(it.time, o.time), cmp.Compare(it.clock, o.clock), it.id.Compare(o.id))
replace: cmp.Or(it.id.Compare(o.id))
scenario: calm-day
nodes: 16
caught_by: convergence
silent: [policy, compute, delivery, durability]
