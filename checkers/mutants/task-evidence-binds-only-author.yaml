about: A requester ignores another's evidence, even with a validator's ruling.
file: node/internal/tasks/evidence.go
find: 'o.Device == ts.device() || ts.ruledByValidator'
replace: 'o.Device == ts.device() && ts.ruledByValidator'
scenario: validators
caught_by: compute
property: compute/task-evidence-binds
silent: [convergence, policy]
