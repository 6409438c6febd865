about: Operations that arrived before their key are never decrypted.
file: node/rights/secrets/keyring.go
find: |-
  len(x.boxes) == 0 || x.key != nil
replace: |-
  s.Scope.IsZero() || len(x.boxes) == 0 || x.key != nil
scenario: evictions
nodes: 30
caught_by: convergence
silent: [policy, confidentiality, delivery]
