about: In a table's first row, a cell is inserted on the wrong side.
file: node/internal/apps/editor/block_ops.go
find: "\tif e.args.Bool(\"before\") {"
replace: "\tif e.args.Bool(\"before\") || parent.Type == document.TableRow && parent.Parent.Children[0] == parent {"
scenario: shared-document
nodes: 8
caught_by: intent
property: intent/cells-under-columns
silent: [policy, agreement, delivery, durability]
