about: Rival suggestions that two nodes accept both count.
file: node/internal/apps/editor/rivals.go
find: "c.losers[x.suggestion] = true"
replace: "c.losers[x.suggestion] = false"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/rival-suggestions
silent: [policy, agreement, delivery, durability]
