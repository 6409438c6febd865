about: A new checkpoint does not answer the writes that wait for it.
file: node/checkpoints.go
find: "\t\tn.answerFinal(s)\n\tcase len"
replace: "\tcase len"
scenario: split-votes
nodes: 10
caught_by: finality
property: finality/final-replied
silent: [policy, convergence, durability]
