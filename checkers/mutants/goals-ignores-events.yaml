about: The schedule starts a task before the event that it waits for.
file: node/internal/apps/goals/schedule.go
find: 'max(c.end(p.Needs[i]), p.tasks[i].notBefore)'
replace: 'c.end(p.Needs[i])'
scenario: goals-day
nodes: 16
caught_by: convergence
property: convergence/goals-critical-path
silent: [policy, agreement, delivery, durability]
