about: By seniority the one who was made admin last wins.
file: node/rights/resolver.go
find: "s.standing(a.victim).since, s.standing(b.victim).since"
replace: "s.standing(b.victim).since, s.standing(a.victim).since"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute, delivery]
