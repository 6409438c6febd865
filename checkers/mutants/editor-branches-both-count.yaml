about: Branches have no rivals, so two that replace the same text merge into a third.
file: node/internal/apps/editor/rivals.go
find: "types = append(types, branchType)"
replace: "types = append(types, suggestionType)"
scenario: rival-branches
caught_by: intent
property: intent/rival-branches
silent: [policy, agreement, delivery, durability]
