about: A reader gives effect to what a Byzantine writer has encrypted beyond its policy.
file: node/internal/enforce/policies.go
find: "return !f.space.Rights.PermitsPlaintext(f.space.Log, f.current, p)"
replace: "return !f.space.Rights.PermitsPlaintext(f.space.Log, f.current, p) && false"
scenario: sealed-poachers
seeds: 1
caught_by: policy
silent: [delivery, durability]
