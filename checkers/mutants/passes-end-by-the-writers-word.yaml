about: A pass ends only for who says that she has heard of the end.
file: node/rights/delegation.go
find: "(c.past.has(k) || c.followsWrite == nil || !c.followsWrite(&s.rightsOps[k]))"
replace: "(c.past.has(k) || c.followsWrite == nil)"
scenario: overstayers
nodes: 30
opens_to: overstayer
caught_by: policy
silent: [agreement, no-framing]
