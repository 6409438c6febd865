about: A studied lesson is complete while an assignment still awaits its submission or grade.
file: node/internal/apps/learn/progress.go
find: 'return r.state != passed })'
replace: 'return r.state == failed })'
scenario: learn-day
nodes: 16
caught_by: convergence
property: convergence/learn-completion
silent: [policy, agreement, delivery, durability]
