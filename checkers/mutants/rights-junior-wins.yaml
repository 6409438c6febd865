about: Under the seniority resolver, the most recently appointed admin wins.
file: node/rights/resolver.go
find: "s.rank(a.victim).since, s.rank(b.victim).since"
replace: "s.rank(b.victim).since, s.rank(a.victim).since"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute, delivery]
