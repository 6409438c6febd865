about: Of concurrent merges only the first counts, even if they change different blocks.
file: node/internal/apps/editor/rivals.go
find: "if !x.settled && c.hasRival(s, edits) {"
replace: "if !x.settled && len(c.winners) > 0 {"
scenario: checkers/mutants/scenarios/branches-apart.yaml
seeds: 1
caught_by: intent
property: intent/typed-text-kept
silent: [policy, agreement, delivery, durability]
