about: Where one range is bold and the next one italic, all of it is shown as bold.
file: node/crdt/text_marks.go
find: "last.To == m.From && last.Name == m.Name"
replace: "last.To == m.From"
scenario: clumsy
caught_by: convergence
silent: [policy, delivery, durability]
