# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/rights/effect.go
find: |-
  if r.deed != grants && r.deed != delegates {
replace: |-
  if r.deed == grants && r.deed != delegates {
about: "Grants in a fork go on counting."
scenario: turncoats
caught_by: policy
silent: [compute]
