about: A worker computes with an operand from its disk without checking it.
file: node/internal/content/operand_disk.go
find: it.unchecked = true
replace: it.unchecked = false
also:
  - file: node/internal/content/operand.go
    find: if sha256.Sum256(data) != hash {
    replace: if len(data) != o.Size() {
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-checked
silent: [policy, convergence, delivery]
