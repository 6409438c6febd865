about: Typing also replaces the next character.
file: node/internal/apps/editor/block_ops.go
find: "crdt.Patch{Pos: from, Del: length, Insert: typed}"
replace: "crdt.Patch{Pos: from, Del: min(length+1, e.block.End-from), Insert: typed}"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/typed-text-kept
silent: [policy, agreement, delivery, durability]
