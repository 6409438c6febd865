about: An operation may name one parent more than the limit.
file: node/op/decode.go
find: |-
  n > MaxDeps {
replace: |-
  n > MaxDeps+1 {
scenario: misfits
nodes: 24
opens_to: misfit
caught_by: policy
property: policy/well-formed-admission
silent: [durability]
