about: Any grade passes an assignment, whatever its pass mark.
file: node/internal/apps/learn/progress.go
find: 'if r.best >= r.passMark {'
replace: 'if r.best >= 0 {'
scenario: learn-day
nodes: 16
caught_by: convergence
property: convergence/learn-grades
silent: [policy, agreement, delivery, durability]
