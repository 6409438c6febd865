about: Whoever signs a genesis of his own in a space founds it again.
file: node/journal/journal.go
find: |-
  if o.ID != l.Genesis {
replace: |-
  if o.ID != l.Genesis && !o.IsRights() {
scenario: misfits
nodes: 24
caught_by: panic
silent: [compute, durability]
