about: A relation that moves keeps the end that it was made with.
file: node/graph/element.go
find: "return &m.From, &m.To"
replace: "return &m.From, &made.To"
scenario: crowd
caught_by: convergence
silent: [policy, compute, delivery, durability]
