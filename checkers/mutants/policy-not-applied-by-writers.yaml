about: In a sealed space, a node signs what its user's policy does not permit.
file: node/sealed_policies.go
find: " && n.rights.PermitsDraft(l, user, p)"
replace: " || n.rights.PermitsDraft(l, user, p)"
scenario: scenarios/testdata/sealed-policies/sealed-policy.yaml
seeds: 1
caught_by: policy
property: policy/sealed-policies
silent: [delivery, durability]
