about: A role whose policy was deleted is offered without any restriction.
file: node/internal/apps/subscription/roles.go
find: "limited := found || kit.Decode[bool](s, role, \"limited\");"
replace: "limited := found;"
scenario: subscription-day
nodes: 21
caught_by: convergence
property: convergence/access-offers
silent: [policy, agreement, delivery, durability]
