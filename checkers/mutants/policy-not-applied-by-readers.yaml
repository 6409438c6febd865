about: In a sealed space, a write that its author's policy does not permit takes effect.
file: node/internal/enforce/policies.go
find: "return !f.space.Rights.PermitsPlaintext(f.space.Log, f.current, p)"
replace: "return !f.space.Rights.PermitsPlaintext(f.space.Log, f.current, p) && false"
scenario: scenarios/testdata/sealed-policies/subtree.yaml
set: {sealed: shared}
seeds: 1
caught_by: policy
property: policy/permitted-creation
silent: [delivery, durability]
