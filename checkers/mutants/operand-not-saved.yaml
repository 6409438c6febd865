about: A worker keeps an operand only in memory, and fetches it again after a reload.
file: node/internal/content/operand_disk.go
find: if o.isOwn || it.list == nil ||
replace: if !o.isOwn || it.list == nil ||
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-fetched-once
silent: [policy, convergence, delivery]
