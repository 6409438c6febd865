about: The text of an undone edit stays.
file: node/internal/apps/document/history.go
find: "body.Hiding(slices.Concat(h.Hidden, h.undone),"
replace: "body.Hiding(h.Hidden,"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/undone-text-gone
silent: [policy, agreement, delivery, durability]
