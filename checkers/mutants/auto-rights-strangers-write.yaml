# CONDITIONALS_NEGATION, drawn by chance: see auto/drawn.yaml.
file: node/rights/admission.go
find: |-
  if role >= least {
replace: |-
  if role < least {
about: Identities without a role may write, and members may not.
scenario: calm-day
nodes: 12
caught_by: policy
silent: [compute]
