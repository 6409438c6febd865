about: Typing also replaces the next character.
file: node/internal/apps/editor/text_ops.go
find: "replacement(e.block.Point(at).From, e.block.Range(at, length), typed)"
replace: "replacement(e.block.Point(at).From, e.block.Range(at, length+1), typed)"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/typed-text-kept
silent: [policy, agreement, delivery, durability]
