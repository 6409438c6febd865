about: "That a user takes her consent back is written once, whatever the disk says to it."
file: node/request.go
find: |2-
  		n.wordless = n.wordless || in.ID == refusalCommit
replace: |2-
  		n.wordless = n.wordless && in.ID == refusalCommit
scenario: dismissed
seeds: 12
set: {kernel: 2}
caught_by: compute
silent: [policy, convergence]
