about: A worker drops no operand to make room for another.
file: node/internal/content/operand.go
find: s.LimitOperands(log, room)
replace: s.LimitOperands(log, 8*limit)
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-within-limit
silent: [policy, convergence, delivery]
