about: A grant may name somebody twice.
file: node/op/args.go
find: |-
  if r.fixed(k[:]); i > 0 && keys[i-1].Compare(k) >= 0 {
replace: |-
  if r.fixed(k[:]); i > 0 && keys[i-1].Compare(k) > 0 {
scenario: misfits
nodes: 24
caught_by: policy
silent: [compute, durability]
