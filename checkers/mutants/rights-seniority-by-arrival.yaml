about: Of two founders, the one that a node saw first is senior.
file: node/rights/resolver.go
find: "s.identities[a.target].key.Compare(s.identities[b.target].key)"
replace: "cmp.Compare(a.target, b.target)"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute]
