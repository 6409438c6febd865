file: node/internal/api/storageapi/storageapi.go
find: |2-
  	if len(ops) == 0 {
replace: |2-
  	if len(ops) == 0 || damage != nil {
about: "Of a file that is cut off nothing is read back."
scenario: backups
caught_by: convergence
silent: [policy, durability]
