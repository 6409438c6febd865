# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/rights/effect.go
find: |-
  if r.kind != kindGrant && r.kind != kindDelegate {
replace: |-
  if r.kind == kindGrant && r.kind != kindDelegate {
about: Grants in a fork stay valid.
scenario: turncoats
caught_by: policy
silent: [compute]
