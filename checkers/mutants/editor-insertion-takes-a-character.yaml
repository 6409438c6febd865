about: A block that is inserted after another takes its last character.
file: node/internal/apps/editor/leaf_ops.go
find: "return last.Segments[len(last.Segments)-1].End"
replace: "return max(last.Segments[len(last.Segments)-1].End-1, last.Segments[len(last.Segments)-1].From)"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/untouched-blocks
silent: [policy, agreement, delivery, durability]
