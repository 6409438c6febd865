about: Where two marks of one name meet, the one that was written first counts.
file: node/crdt/text_marks.go
find: "value, next := open[len(open)-1].mutation().Value"
replace: "value, next := open[0].mutation().Value"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
