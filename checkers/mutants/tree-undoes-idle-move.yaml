about: A late move that arrives after a cycle-making move was skipped resets that element's place, so trees diverge by order of arrival.
file: node/crdt/tree.go
find: "x := &t.log[t.applied]; !x.skipped {"
replace: "x := &t.log[t.applied]; x.child != 0 {"
scenario: knots
nodes: 7
caught_by: convergence
silent: [policy, compute, delivery, durability]
