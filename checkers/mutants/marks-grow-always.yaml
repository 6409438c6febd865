about: Who writes on behind a link writes on in the link.
file: node/crdt/text_mark_index.go
find: "a.Offset%2 == 1}"
replace: "a.Offset%2 == 3}"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
