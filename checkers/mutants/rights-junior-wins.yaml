about: By seniority the one who was made admin last wins.
file: node/rights/resolver.go
find: "s.rank(a.victim).since, s.rank(b.victim).since"
replace: "s.rank(b.victim).since, s.rank(a.victim).since"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute, delivery]
