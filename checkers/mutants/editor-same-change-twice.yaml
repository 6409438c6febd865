about: The same change by two users happens twice.
file: node/internal/apps/document/fold_creation.go
find: "if first == nil || f.hasSeen(first.leaves[0].id.Op()) {"
replace: "if first == nil || true {"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/same-change-once
silent: [policy, agreement, delivery, durability]
