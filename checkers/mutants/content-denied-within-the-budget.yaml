about: A user's file is denied once an eighth of the budget is used.
file: node/journal/content.go
find: "limit := b.mark(budgetMark)"
replace: "limit := b.mark(budgetMark) / 8"
scenario: files-day
seeds: 3
caught_by: durability
property: durability/content-budget
silent: [policy, agreement, delivery]
