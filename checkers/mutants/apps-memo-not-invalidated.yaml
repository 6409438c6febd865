about: A memo is kept although a memo that it has read was invalidated.
file: node/internal/apps/kit/memo.go
find: "r.memo.invalidate()"
replace: "_ = r.memo"
scenario: subscription-day
nodes: 21
caught_by: convergence
property: convergence/subscription-views
silent: [policy, agreement, delivery, durability]
