about: Undo takes back the document's newest edit, whoever made it.
file: node/internal/apps/editor/history.go
find: "if *log.User(entry) != s.Me {"
replace: "if false {"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/undo-own-only
silent: [policy, agreement, delivery, durability]
