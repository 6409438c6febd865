about: A view of a document marks every block as a placeholder, which is a field that the right view has only sometimes.
file: node/internal/apps/editor/block_cards.go
find: "Placeholder: b.Placeholder}"
replace: "Placeholder: true}"
scenario: editor-day
caught_by: convergence
property: convergence/editor-views
says: placeholder
silent: [policy]
