about: A narrowed delegation keeps the concurrent writes that its new policy forbids.
file: node/rights/continuity.go
find: "r.keeps < c.role || !c.permits(r)"
replace: "r.keeps < c.role || c.past.has(k) && !c.permits(r)"
scenario: renewals
caught_by: policy
silent: [no-framing, durability]
property: policy/complete-invalidation
