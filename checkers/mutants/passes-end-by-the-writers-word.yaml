about: A pass ends only for who says that she has heard of the end.
file: node/rights/pass.go
find: "(c.past.has(k) || c.later == nil || !c.later(&s.rules[k]))"
replace: "(c.past.has(k) || c.later == nil)"
scenario: overstayers
nodes: 30
opens_to: overstayer
caught_by: policy
silent: [agreement, no-framing]
