about: The full-text index keeps the words of what was deleted.
file: node/graph/fulltext.go
find: |2-
  	if !g.live(e) {
  		return nil
  	}
  	for _, p
replace: |2-
  	if g.made(e) == nil {
  		return nil
  	}
  	for _, p
scenario: seekers
caught_by: convergence
silent: [policy, delivery, durability]
