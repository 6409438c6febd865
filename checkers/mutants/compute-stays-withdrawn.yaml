about: Who took her consent back can give it again, and her host goes on saying no.
file: node/compute/compute.go
find: |-
  if c.spaceOf(l).withdrawn = false; !*r.On {
replace: |-
  if !*r.On {
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
