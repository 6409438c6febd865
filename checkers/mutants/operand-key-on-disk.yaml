about: A requester stores an operand's key beside its ciphertext.
file: node/internal/content/operand.go
find: return sha256.Sum256(append([]byte("lgos-operand-label-1"), key[:]...))
replace: return key
scenario: crowded-operands
nodes: 10
caught_by: compute
property: compute/operand-sealed
silent: [policy, convergence, delivery]
