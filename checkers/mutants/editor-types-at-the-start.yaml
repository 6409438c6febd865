about: Text that replaces nothing is inserted at the start of its block.
file: node/internal/apps/editor/block_ops.go
find: "crdt.Patch{Pos: from, Del: length, Insert: typed}"
replace: "crdt.Patch{Pos: e.block.Start + at*min(length, 1), Del: length, Insert: typed}"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/typed-text-in-place
silent: [policy, agreement, delivery, durability]
