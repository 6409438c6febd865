about: Under the power resolver, a tie goes to the revoke that a node received first.
file: node/rights/resolver.go
find: "cmp.Compare(x.clock, y.clock), x.id.Compare(y.id)"
replace: "cmp.Compare(x.at, y.at)"
scenario: duels
seeds: 4
caught_by: policy
silent: [compute]
