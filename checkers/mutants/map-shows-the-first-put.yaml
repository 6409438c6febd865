about: Of two values that were put for one key at once a node shows the one that came to it first.
file: node/crdt/map.go
find: "best.stamped().compare(p.stamped()) < 0)"
replace: "true)"
scenario: tree-wars
caught_by: convergence
silent: [policy, delivery, durability]
