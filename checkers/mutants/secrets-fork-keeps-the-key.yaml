about: An identity that got a key from a share voided by a fork is assumed not to have it.
file: node/rights/secrets/rotation.go
find: |-
  exposed = append(exposed, s.Share)
replace: |-
  exposed = append(exposed, op.Share{})
scenario: sealed-forks
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
