about: A node decrypts an operation that also has unencrypted mutations.
file: node/op/sealed.go
find: |-
  if o.Kind != Sealed && o.Kind != Private || len(o.Mutations) > 0 {
replace: |-
  if o.Kind != Sealed && o.Kind != Private {
scenario: thieves
nodes: 30
opens_to: thief
caught_by: convergence
property: convergence/strong-convergence
silent: [policy, delivery, durability]
