about: Numbers agree up to 1 % beyond the tolerance.
file: node/internal/tasks/compare.go
find: 'math.Abs(x-y) <= tolerance'
replace: 'math.Abs(x-y) <= 1.01*tolerance'
scenario: hostile-numbers
caught_by: compute
property: compute/task-signed-support
silent: [policy, convergence, delivery, durability]
