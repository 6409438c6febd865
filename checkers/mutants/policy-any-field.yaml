about: A policy that names fields permits all of them.
file: node/op/policy.go
find: "!slices.Contains(c.Fields, m.Prop)"
replace: "m.Prop == \"\""
scenario: poachers
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
