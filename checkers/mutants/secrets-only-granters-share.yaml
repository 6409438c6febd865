about: Nobody passes on the keys that a granter did not know of.
file: node/encryption.go
find: |-
  n.keys.Identity()) >= op.Member
replace: |-
  n.keys.Identity()) > op.Owner
scenario: evictions
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
