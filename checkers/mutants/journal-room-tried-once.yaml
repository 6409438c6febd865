about: "After one operation of the user that fits, what the disk refused goes along with her next."
file: node/journal/disk.go
find: |2-
  	if len(d.unwritten) == 0 || len(c.entries) > 0 && c.id > commitTag|d.failedAt { // a commit issued before the failure proves nothing
replace: |2-
  	if true {
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
