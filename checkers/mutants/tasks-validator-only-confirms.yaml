about: Once a validator has ruled, the worker's output is accepted in place of the validator's.
file: node/internal/tasks/strategy.go
find: "ts.settle(t, ruling.output, byReferee)"
replace: "ts.settle(t, append(results, ruling)[0].output, byReferee)"
scenario: validators
caught_by: compute
property: compute/task-refereed-result
silent: [policy, convergence, delivery, durability]
