about: The dependency diagram shows a suspended dependency as one in force.
file: node/internal/apps/goals/task_views.go
find: '"suspended": arc.Suspended}'
replace: '"suspended": false}'
scenario: goals-day
nodes: 16
caught_by: convergence
property: convergence/goals-acyclic
silent: [policy, agreement, delivery, durability]
