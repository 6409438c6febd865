about: A subscribed view is not shown again when its user's role ends.
file: node/internal/apps/kit/view.go
find: "changed := !bytes.Equal(view, shown)"
replace: "changed := !bytes.Equal(view, shown) && (shown == nil || s.Role != op.None)"
scenario: subscription-day
caught_by: convergence
property: convergence/app-role-freshness
silent: [policy, agreement, delivery, durability]
