about: A memo is kept although a memo that it has read was invalidated.
file: node/internal/apps/kit/cells.go
find: "m.invalidate()"
replace: "_ = m"
scenario: subscription-day
caught_by: convergence
property: convergence/subscription-views
silent: [policy, agreement, delivery, durability]
