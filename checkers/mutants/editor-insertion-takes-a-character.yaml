about: A block that is inserted after another takes its last character.
file: node/internal/apps/editor/block_ops.go
find: "position := leaves[len(leaves)-1].End"
replace: "position := max(leaves[len(leaves)-1].End-1, leaves[len(leaves)-1].Start)"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/untouched-blocks
silent: [policy, agreement, delivery, durability]
