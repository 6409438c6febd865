about: The removal of a link's tail leaves out the gap before it, so the rest of the link swallows typed text.
file: node/crdt/text_marks.go
find: "if err != nil || grows {"
replace: "if err != nil || grows || n > 0 {"
scenario: mark-boundaries
caught_by: convergence
property: convergence/mark-boundaries
silent: [policy, delivery, durability]
seeds: 40
