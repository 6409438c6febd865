about: A worker drops the operands that no job needs, although it has room for them.
file: node/internal/content/operand.go
find: s.LimitOperands(log, room)
replace: s.LimitOperands(log, s.operandBytes(s.isInUse))
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-fetched-once
silent: [policy, convergence, delivery]
