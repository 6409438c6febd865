about: Void shares from a removed member count as delivered keys.
file: node/rights/secrets/rotation.go
find: |-
  if v.valid(s.index) && v.trusted(s) {
replace: |-
  if v.valid(s.index) && v.trusted(s) || !s.Begins {
scenario: thieves
nodes: 30
seeds: 12
caught_by: confidentiality
silent: [convergence, policy, delivery]
