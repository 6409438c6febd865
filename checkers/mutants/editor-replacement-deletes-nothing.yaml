about: The text that a user replaces stays.
file: node/internal/apps/editor/text_ops.go
find: "replacement(e.block.Point(at).From, e.block.Range(at, length), typed)"
replace: "replacement(e.block.Point(at).From, nil, typed)"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/deleted-text-gone
silent: [policy, agreement, delivery, durability]
