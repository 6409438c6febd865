about: A private job runs without its model.
file: node/internal/tasks/execution.go
find: '.Model = model'
replace: '.Model = model[:0]'
scenario: poisoned-models
caught_by: compute
property: compute/correct-model
silent: [convergence, policy]
