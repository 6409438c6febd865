about: Where two marks of one name meet, the one that was written first counts.
file: node/crdt/text_mark_index.go
find: "s.winner.compare(m) < 0"
replace: "s.winner.compare(m) > 0"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
