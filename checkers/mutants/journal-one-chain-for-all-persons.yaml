about: Who signs in at a device goes on with the chain of who wrote there before.
file: node/journal/author.go
find: |2-
  	if !l.local.open || l.local.identity != identity {
replace: |2-
  	if !l.local.open {
scenario: shared-devices
nodes: 24
caught_by: policy
silent: [compute, delivery, durability]
