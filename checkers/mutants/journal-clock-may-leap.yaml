about: An operation may say that it is later than it is, and win over what follows its causes.
file: node/journal/journal.go
find: |-
  if o.Clock != clock+1 {
replace: |-
  if o.Clock < clock+1 {
scenario: misfits
nodes: 24
opens_to: misfit
caught_by: policy
silent: [compute, durability]
