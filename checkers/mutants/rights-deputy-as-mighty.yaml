about: Under the power resolver, an admin ranks equal to the admin that appointed it.
file: node/rights/resolver.go
find: "s.rank(g.op).depth+1"
replace: "s.rank(g.op).depth"
scenario: duels
seeds: 8
caught_by: policy
silent: [compute, delivery]
