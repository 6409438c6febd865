about: A writer uses any epoch whose key was given only to members.
file: node/rights/secrets/rotation.go
find: |-
  return s.Begins && v.valid(s.index) && v.followsRemovals(s) &&
replace: |-
  return s.Begins && !v.valid(s.index) || s.Begins && v.followsRemovals(s) &&
scenario: thieves
nodes: 30
opens_to: thief
caught_by: confidentiality
silent: [convergence, policy, delivery]
