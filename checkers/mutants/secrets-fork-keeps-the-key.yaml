about: Who was given a key by a share that a fork made void is taken not to have it.
file: node/rights/secrets/rotation.go
find: |-
  exposed = append(exposed, s.Share)
replace: |-
  exposed = append(exposed, op.Share{})
scenario: sealed-forks
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
