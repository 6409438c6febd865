about: A scoped grant ends only for writes that causally follow its end.
file: node/rights/delegation.go
find: "(c.past.has(k) || c.followsWrite == nil || !c.followsWrite(&s.rightsOps[k]))"
replace: "(c.past.has(k) || c.followsWrite == nil)"
scenario: overstayers
nodes: 30
opens_to: overstayer
caught_by: policy
silent: [agreement, no-framing]
