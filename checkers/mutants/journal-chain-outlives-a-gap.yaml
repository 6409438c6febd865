about: A chain goes on behind an operation that the disk refused.
file: node/journal/author.go
find: |2-
  	if p.op.Incarnation == p.log.local.incarnation {
  		p.log.local.open = false
replace: |2-
  	if p.op.Incarnation != p.log.local.incarnation {
  		p.log.local.open = false
scenario: full-disk
caught_by: convergence
silent: [policy]
