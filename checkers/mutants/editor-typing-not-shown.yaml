about: A view that has shown a leaf keeps its text when a user types into it.
file: node/internal/apps/document/live.go
find: "if m.Code == op.Text {"
replace: "if m.Code == op.Text && !m.Edits[i].Insert {"
scenario: shared-document
nodes: 8
caught_by: convergence
property: convergence/editor-views
silent: [policy]
