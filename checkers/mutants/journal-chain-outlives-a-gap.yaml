about: A chain goes on behind an operation that the disk refused.
file: node/journal/author.go
find: |2-
  	if p.op.Incarnation == p.log.own.incarnation {
  		p.log.own.open = false
replace: |2-
  	if p.op.Incarnation != p.log.own.incarnation {
  		p.log.own.open = false
scenario: full-disk
caught_by: convergence
silent: [policy]
