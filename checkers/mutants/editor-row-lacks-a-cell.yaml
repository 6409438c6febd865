about: An inserted row loses its last cell.
file: node/internal/apps/editor/block_ops.go
find: "\tleaves := e.leaves()\n\tposition :="
replace: "\tif content.Type == document.TableRow && len(content.Content) > 1 {\n\t\tblocks[0].Content = content.Content[:len(content.Content)-1]\n\t}\n\tleaves := e.leaves()\n\tposition :="
scenario: checkers/mutants/scenarios/new-row.yaml
caught_by: intent
property: intent/rectangular-tables
silent: [policy, agreement, delivery, durability]
