about: A recall does not void what the old key signed before it heard of it.
file: node/rights/effect.go
find: "s.ended(r, s.stripped(k), before)"
replace: "s.ended(r, s.stripped(k)[:0], before)"
scenario: overstayers
nodes: 30
caught_by: policy
silent: [no-framing, compute]
