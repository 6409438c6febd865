about: A worker is convicted of an error 1 % within the tolerance.
file: node/internal/tasks/compare.go
find: 'math.Abs(x-y) <= tolerance'
replace: 'math.Abs(x-y) <= 0.99*tolerance'
scenario: hostile-numbers
caught_by: compute
property: compute/task-evidence-published
silent: [policy, convergence, delivery, durability]
