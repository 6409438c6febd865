about: What a removed member says that she gave counts as given.
file: node/rights/secrets/rotation.go
find: |-
  if v.valid(s.index) {
replace: |-
  if v.valid(s.index) || !s.Begins {
scenario: thieves
nodes: 30
caught_by: confidentiality
silent: [convergence, policy, delivery]
