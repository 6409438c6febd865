about: A body need not be the one that the header was signed over; an altered copy passes for the operation.
file: node/op/decode.go
find: |-
  if hashOfBody(o.Body) != o.BodyHash {
replace: |-
  if len(o.Body) > MaxBytes {
scenario: forgers
nodes: 30
caught_by: convergence
silent: [compute]
