about: By power, among equals, that revoke binds which a node got first.
file: node/rights/resolver.go
find: "cmp.Compare(x.clock, y.clock), x.id.Compare(y.id)"
replace: "cmp.Compare(x.at, y.at)"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute]
