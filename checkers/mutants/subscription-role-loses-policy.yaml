about: A role whose policy was deleted is offered without any restriction.
file: node/internal/apps/subscription/roles.go
find: "limited := found || kit.Decode[bool](s, role, \"limited\");"
replace: "limited := found;"
scenario: checkers/mutants/scenarios/policy-deleted-concurrently.yaml
caught_by: convergence
property: convergence/access-offers
silent: [policy, agreement, delivery, durability]
