about: A narrower policy takes no encrypted write that a node has already applied.
file: node/internal/enforce/policies.go
find: "!e.Forked && !e.Op.IsRights()"
replace: "!e.Forked"
scenario: scenarios/testdata/sealed-policies/subtree.yaml
set: {sealed: shared}
seeds: 1
caught_by: policy
property: policy/permitted-creation
silent: [delivery, durability]
