about: A demotion invalidates concurrent writes that the lower role permits.
file: node/rights/continuity.go
find: "if r.keeps < c.role || !c.permits(r) {"
replace: "if r.keeps < c.role || !c.permits(r) || !c.past.has(k) {"
scenario: demotions
caught_by: policy
silent: [no-framing, durability]
property: policy/allowed-work-kept
