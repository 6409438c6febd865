file: node/replica/replica.go
find: |2-
  		if p.space == space && r.own[p.entry.Op.ID] == p {
replace: |2-
  		if p.space == space {
about: A node reports durable operations to its user as being at risk.
scenario: backups
caught_by: durability
silent: [convergence, policy]
