about: Consent that was withdrawn and given again stays withdrawn on the host.
file: node/compute/compute.go
find: |-
  if c.spaceOf(l).withdrawn = false; !*r.On {
replace: |-
  if !*r.On {
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
