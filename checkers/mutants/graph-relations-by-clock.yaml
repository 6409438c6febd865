about: Relations of an element are kept in the order of creation, though they are looked up by type.
file: node/graph/index.go
find: "cmp.Or(strings.Compare(m.Type, n.Type), cmp.Compare(x.Clock, y.Clock))"
replace: "cmp.Or(cmp.Compare(x.Clock, y.Clock), m.Element.Compare(n.Element), strings.Compare(m.Type, n.Type))"
scenario: crowd
nodes: 24
seeds: 12
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute, delivery, durability]
