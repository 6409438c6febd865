about: A kind that every kernel knows may say that it belongs to a later schema, and nobody shows it.
file: node/op/validate.go
find: |-
  if o.Schema != 1 {
replace: |-
  if o.Schema < 1 {
scenario: misfits
nodes: 24
caught_by: policy
silent: [compute, durability]
