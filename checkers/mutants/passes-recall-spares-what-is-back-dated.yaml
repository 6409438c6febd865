about: A recall does not void what the old key signed before it heard of it.
file: node/rights/effect.go
find: "s.reviewEnded(r, s.recalledHolders(k), before)"
replace: "s.reviewEnded(r, s.recalledHolders(k)[:0], before)"
scenario: overstayers
nodes: 30
caught_by: policy
silent: [no-framing, compute]
