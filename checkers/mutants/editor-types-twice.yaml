about: Typed text is inserted twice.
file: node/internal/apps/editor/text_ops.go
find: "replacement(e.block.Point(at).From, e.block.Range(at, length), typed)"
replace: "replacement(e.block.Point(at).From, e.block.Range(at, length), typed+typed)"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/typed-once
silent: [policy, agreement, delivery, durability]
