about: "What the disk refused goes along with the user's next operation, which is refused for it."
file: node/journal/author.go
find: |2-
  	if j.disk.failedAt == 0 {
replace: |2-
  	if len(j.disk.unwritten) > 0 {
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
