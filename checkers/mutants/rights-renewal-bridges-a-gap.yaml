about: A grant after the end of a right restores what was written during the gap.
file: node/rights/continuity.go
find: "then.all = endings"
replace: "then.all = nil"
scenario: renewals
caught_by: policy
silent: [no-framing, durability]
property: policy/complete-invalidation
