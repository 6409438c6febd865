about: Text that is typed into a block during its deletion joins the block before.
file: node/internal/apps/document/layout_text.go
find: "case next.deletedBy != nil && !slices"
replace: "case false && !slices"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/untouched-blocks
silent: [policy, agreement, delivery, durability]
