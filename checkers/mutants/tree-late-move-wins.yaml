about: The move of a tree that comes last counts, whatever its place in the order.
file: node/crdt/tree.go
find: "if i > 0 && t.log[i-1].compare(x.stamped) > 0 {"
replace: "if i > 0 && t.log[i-1].compare(x.stamped) > 1 {"
scenario: tree-wars
caught_by: convergence
silent: [policy, delivery, durability]
