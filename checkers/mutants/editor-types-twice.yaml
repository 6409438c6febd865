about: Typed text is inserted twice.
file: node/internal/apps/editor/block_ops.go
find: "crdt.Patch{Pos: from, Del: length, Insert: typed}"
replace: "crdt.Patch{Pos: from, Del: length, Insert: typed + typed}"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/typed-once
silent: [policy, agreement, delivery, durability]
