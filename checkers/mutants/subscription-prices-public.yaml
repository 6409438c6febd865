about: Every user sees what the others have paid.
file: node/internal/apps/subscription/records.go
find: "recorded[period] || !seesAccessOf(s, r.holder)"
replace: "recorded[period]"
scenario: subscription-day
caught_by: convergence
property: convergence/access-privacy
silent: [policy, agreement, delivery, durability]
