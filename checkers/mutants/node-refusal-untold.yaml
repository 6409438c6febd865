about: Nobody is told that her disk was full.
file: node/authoring.go
find: |2-
  			n.deny(request, err)
replace: |2-
  			if in.Err != step.QuotaExceeded {
  				n.deny(request, err)
  			}
scenario: full-disk
caught_by: delivery
silent: [policy, convergence]
