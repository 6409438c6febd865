about: The persons of a node are told of operations that it signs for itself when it computes for others.
file: node/authoring.go
find: |2-
  		} else if !compute.Mine(s.Request) {
  			n.reply
replace: |2-
  		} else if s.Request != 0 {
  			n.reply
scenario: lending
caught_by: durability
silent: [policy, convergence, delivery]
