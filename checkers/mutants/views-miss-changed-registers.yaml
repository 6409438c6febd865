about: A view is not rendered again when a register that it has read changes.
file: node/internal/apps/kit/element.go
find: 'r.invalidate()'
replace: '_ = r.cell'
scenario: goals-day
nodes: 16
caught_by: convergence
property: convergence/goals-views
silent: [policy, agreement, delivery, durability]
