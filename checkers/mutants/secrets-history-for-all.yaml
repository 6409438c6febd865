about: New members are given the old keys even if history is not shared.
file: node/rights/secrets/rotation.go
find: |-
  return k.secrecy() != op.JoinedHistory || key.lasting()
replace: |-
  return true
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
