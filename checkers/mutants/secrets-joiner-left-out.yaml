about: Where history is not shared, writers keep to an epoch that a new member was not given.
file: node/rights/secrets/rotation.go
find: |-
  len(v.lacking(given)) == 0
replace: |-
  len(v.lacking(given)) >= 0
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
