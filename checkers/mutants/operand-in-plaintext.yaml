about: An operand is stored and sent without encryption.
file: node/internal/content/operand.go
find: "Ref{Key: key}.crypt(b.held*ChunkSize, plain)"
replace: plain
also:
  - file: node/internal/content/operand.go
    find: "Ref{Key: key}.crypt(len(data), chunk)"
    replace: chunk
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-sealed
silent: [policy, convergence, delivery]
