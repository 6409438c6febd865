about: What is marked begins one character behind what was chosen.
file: node/crdt/text_marks.go
find: "begin.Offset *= 2"
replace: "begin.Offset = 2*begin.Offset + 1"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
