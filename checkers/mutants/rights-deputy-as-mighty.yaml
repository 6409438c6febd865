about: By power a deputy ranks with who appointed her.
file: node/rights/resolver.go
find: "s.standing(g.rule).depth+1"
replace: "s.standing(g.rule).depth"
scenario: duels
seeds: 8
caught_by: policy
silent: [compute, delivery]
