about: What an admin grants or revokes concurrently with its demotion takes effect.
file: node/rights/resolution.go
find: "s.rightsOps[i].requiredRole > max(s.rightsOps[revoke].keeps, Member)"
replace: "s.rightsOps[i].requiredRole > Admin"
scenario: demotions
caught_by: policy
silent: [no-framing, durability]
property: policy/complete-invalidation
