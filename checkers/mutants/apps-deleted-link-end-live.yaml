about: A link shows an end that was deleted as live.
file: node/internal/apps/kit/links.go
find: "summary[\"state\"] = \"deleted\""
replace: "summary[\"state\"] = \"live\""
scenario: links-day
nodes: 16
caught_by: convergence
property: convergence/app-links
silent: [policy, agreement, delivery, durability]
