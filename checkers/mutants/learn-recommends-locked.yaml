about: The next step may be in a locked lesson.
file: node/internal/apps/learn/next_step.go
find: 'if at.state == locked {'
replace: 'if at.state == complete {'
scenario: learn-day
nodes: 16
seeds: 1
caught_by: convergence
property: convergence/learn-next-step
silent: [policy, agreement, delivery, durability]
