about: Of several words that are asked for, one is enough.
file: node/graph/fulltext.go
find: |2-
  		if n == 0 {
  			return 0
  		}
  		sum += n
replace: |2-
  		sum += n
scenario: seekers
caught_by: convergence
silent: [policy, delivery, durability]
