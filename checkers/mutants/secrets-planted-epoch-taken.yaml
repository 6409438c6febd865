about: A writer takes any epoch that was given to members alone.
file: node/rights/secrets/rotation.go
find: |-
  return s.Begins && v.valid(s.index) && !slices
replace: |-
  return s.Begins && !v.valid(s.index) || s.Begins && !slices
scenario: thieves
nodes: 30
opens_to: thief
caught_by: confidentiality
silent: [convergence, policy, delivery]
