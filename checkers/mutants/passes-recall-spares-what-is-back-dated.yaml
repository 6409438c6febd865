about: A recall does not void the old key's concurrent writes.
file: node/rights/effect.go
find: "s.reviewEnded(r, s.recalledHolders(k), before)"
replace: "s.reviewEnded(r, s.recalledHolders(k)[:0], before)"
scenario: overstayers
nodes: 30
caught_by: policy
silent: [no-framing, compute]
