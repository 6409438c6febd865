about: By power a deputy ranks with who appointed her.
file: node/rights/resolver.go
find: "s.rank(g.op).depth+1"
replace: "s.rank(g.op).depth"
scenario: duels
seeds: 8
caught_by: policy
silent: [compute, delivery]
