about: New members are given the old keys even if history is not shared.
file: node/rights/secrets/rotation.go
find: |-
  if k.secrecy() != op.SharedHistory {
replace: |-
  if k.secrecy() == op.Plain {
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
