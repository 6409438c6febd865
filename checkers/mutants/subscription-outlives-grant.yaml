about: A subscription is shown as running after its grant has ended.
file: node/internal/apps/subscription/records.go
find: "\"status\": \"ended\","
replace: "\"status\": \"active\","
scenario: subscription-day
seeds: 1
caught_by: convergence
property: convergence/access-rights-hold
silent: [policy, agreement, delivery, durability]
