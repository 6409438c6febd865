about: Freivalds' test compares only the sums of the rows, which a worker can keep with the wrong operand.
file: node/internal/tasks/freivalds.go
find: 'secret.Int64N(1 << secretBits)'
replace: '1 + secret.Int64N(1)'
scenario: freivalds
caught_by: compute
property: compute/task-correct-result
silent: [convergence, policy]
