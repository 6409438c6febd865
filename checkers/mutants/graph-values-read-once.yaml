about: The index of a property never reads again an element that had no value in it.
file: node/graph/value_index.go
find: "x.dirtySet.remove(e)\n\t\tx.read(g, e)"
replace: "if x.read(g, e); len(x.byElement[e]) > 0 {\n\t\t\tx.dirtySet.remove(e)\n\t\t}"
scenario: seekers
nodes: 24
seeds: 20
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute, durability]
