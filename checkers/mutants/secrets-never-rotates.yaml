about: Any epoch whose key a writer has will do.
file: node/rights/secrets/rotation.go
find: |-
  v.fresh(e) && v.membersOnly(e) && v.key(e, v.out) != nil
replace: |-
  (v.fresh(e) && v.membersOnly(e) || v.secrecy() == op.SharedHistory) && v.key(e, v.out) != nil
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
