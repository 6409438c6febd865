about: What came before its key stays unread.
file: node/rights/secrets/keyring.go
find: |-
  len(x.boxes) > 0 && x.key == nil
replace: |-
  len(x.boxes) < 0 && x.key == nil
scenario: evictions
nodes: 30
caught_by: convergence
silent: [policy, confidentiality, delivery]
