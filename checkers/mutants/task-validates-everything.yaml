about: A validator recomputes every result, whatever the task's audit rate.
file: node/internal/tasks/strategy.go
find: "case Validator:\n\t\treturn ts.chance(*t.spec.Audit)"
replace: "case Validator:\n\t\treturn true"
scenario: validators
caught_by: compute
property: compute/task-audit-cost
silent: [convergence, policy]
