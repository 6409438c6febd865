about: Of two founders that one is senior whom a node happened to meet first.
file: node/rights/resolver.go
find: "s.people[a.whom].key.Compare(s.people[b.whom].key)"
replace: "cmp.Compare(a.whom, b.whom)"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute]
