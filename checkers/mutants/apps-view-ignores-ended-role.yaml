about: The applications show their content to a user whose role has ended.
file: node/internal/apps/kit/view.go
find: "if s.Role != op.None {"
replace: "if s.Role >= op.None {"
scenario: subscription-day
caught_by: convergence
property: convergence/app-roles
silent: [policy, agreement, delivery, durability]
