about: Freivalds' test leaves out the last row of a product.
file: node/internal/tasks/freivalds.go
find: 'for i := range p.m {'
replace: 'for i := range p.m - 1 {'
scenario: freivalds
caught_by: compute
property: compute/task-correct-result
silent: [convergence, policy]
