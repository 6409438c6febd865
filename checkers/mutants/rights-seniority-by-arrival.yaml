about: Of two founders that one is senior whom a node happened to meet first.
file: node/rights/resolver.go
find: "s.identities[a.target].key.Compare(s.identities[b.target].key)"
replace: "cmp.Compare(a.target, b.target)"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute]
