about: If history is not shared, writers keep using an epoch whose key a new member was not given.
file: node/rights/secrets/rotation.go
find: |-
  len(v.lacking(given)) == 0
replace: |-
  len(v.lacking(given)) >= 0
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
