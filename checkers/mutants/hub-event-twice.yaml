about: An event that a feed selects for two reasons is listed twice.
file: node/internal/apps/hub/selection.go
find: 'next.event != previous &&'
replace: '(next.event != previous || true) &&'
scenario: hub-day
seeds: 1
caught_by: convergence
property: convergence/hub-events-once
silent: [policy, delivery, durability]
