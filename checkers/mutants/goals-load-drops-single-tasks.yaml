about: The load forecast leaves out the days on which a resource has one task.
file: node/internal/apps/goals/schedule.go
find: 'current.Tasks > 0 {'
replace: 'current.Tasks > 1 {'
scenario: goals-day
nodes: 16
caught_by: convergence
property: convergence/goals-load
silent: [policy, agreement, delivery, durability]
