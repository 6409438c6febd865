about: Text that replaces nothing is inserted at the start of its block.
file: node/internal/apps/editor/text_ops.go
find: "replacement(e.block.Point(at).From, e.block.Range(at, length), typed)"
replace: "replacement(e.block.Point(at*min(length, 1)).From, e.block.Range(at, length), typed)"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/typed-text-in-place
silent: [policy, agreement, delivery, durability]
