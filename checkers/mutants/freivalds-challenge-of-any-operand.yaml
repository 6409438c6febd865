about: A requester tests a product with what it has computed for another operand, and convicts honest workers.
file: node/internal/tasks/freivalds.go
find: 'return k.factor == factor })'
replace: 'return k.factor.rows == factor.rows })'
scenario: freivalds
caught_by: compute
property: compute/task-no-false-conviction
silent: [convergence, policy]
