file: node/crdt/blocks.go
find: b.Depth, b.Kind = min(attrs.Depth, deepest), attrs.Kind
replace: b.Depth, b.Kind = min(attrs.Depth, deepest+8), attrs.Kind
about: "A block is as deep as its mark says, though nothing is there for it to lie in."
scenario: documents
caught_by: convergence
silent: [policy, durability]
