about: A link shows an end that was deleted as live.
file: node/internal/apps/kit/links.go
find: "d.State = \"deleted\""
replace: "d.State = \"live\""
scenario: links-day
nodes: 16
caught_by: convergence
property: convergence/app-links
silent: [policy, agreement, delivery, durability]
