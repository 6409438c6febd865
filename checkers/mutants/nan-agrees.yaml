about: A worker's NaN matches any number.
file: node/internal/tasks/compare.go
find: 'return x == y || math.Abs(x-y) <= tolerance }'
replace: 'return !(math.Abs(x-y) > tolerance) }'
scenario: hostile-numbers
caught_by: compute
property: compute/task-signed-support
silent: [policy, convergence, delivery, durability]
