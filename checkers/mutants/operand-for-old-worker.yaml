about: A requester gives large tasks to workers of v0.7.
file: node/internal/tasks/operands.go
find: "case terms.OperandBytes == nil:\n\t\treturn false"
replace: "case terms.OperandBytes == nil:\n\t\treturn true"
scenario: scenarios/testdata/tasks/operand-steps.yaml
caught_by: compute
property: compute/task-eligible-worker
silent: [policy, convergence, delivery]
