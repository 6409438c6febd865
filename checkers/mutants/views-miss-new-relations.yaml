about: A view is not rendered again when an element that it has read gains a relation.
file: node/internal/apps/kit/element.go
find: 'kept, changed = kept+1, true'
replace: 'kept++'
scenario: goals-day
nodes: 16
caught_by: convergence
property: convergence/goals-views
silent: [policy, agreement, delivery, durability]
