about: Rival suggestions that two nodes accept both count.
file: node/internal/apps/editor/rivals.go
find: "c.losers[x.proposal] = true"
replace: "c.losers[x.proposal] = false"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/rival-suggestions
silent: [policy, agreement, delivery, durability]
