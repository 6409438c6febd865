about: The text that a user replaces stays.
file: node/internal/apps/editor/block_ops.go
find: "crdt.Patch{Pos: from, Del: length, Insert: typed}"
replace: "crdt.Patch{Pos: from, Del: 0, Insert: typed}"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/deleted-text-gone
silent: [policy, agreement, delivery, durability]
