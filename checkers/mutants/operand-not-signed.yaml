about: The signature of a result leaves out the operand's hash.
file: node/internal/tasks/message.go
find: c.Sig = nil
replace: c.Sig, c.Job.Operand = nil, hash{}
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-signed
silent: [policy, convergence, delivery]
