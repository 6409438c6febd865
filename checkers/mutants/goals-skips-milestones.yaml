about: The progress of a goal leaves out the tasks of its milestones.
file: node/internal/apps/goals/plan.go
find: 'if t.goal != t.parent {'
replace: 'if t.goal != t.parent && t.goal == (op.Element{}) {'
scenario: goals-day
nodes: 16
seeds: 1
caught_by: convergence
property: convergence/goals-progress
silent: [policy, agreement, delivery, durability]
