about: A writer uses any epoch whose key it has.
file: node/rights/secrets/rotation.go
find: |-
  v.fresh(e) && v.membersOnly(e, lasting) && v.key(e, v.out) != nil
replace: |-
  (v.fresh(e) && v.membersOnly(e, lasting) || v.secrecy() == op.SharedHistory) && v.key(e, v.out) != nil
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
