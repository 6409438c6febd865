about: A new row's cells go under the first columns, whichever their author saw.
file: node/internal/apps/document/fold_tables.go
find: "anchor := f.columnNamed(named, tableOf(cell))"
replace: "anchor := f.columnNamed(named, tableOf(cell))\n\t\tif c.Action == Align {\n\t\t\tanchor = tableOf(cell).columns[i]\n\t\t}"
scenario: checkers/mutants/scenarios/concurrent-edits.yaml
caught_by: intent
property: intent/cells-under-columns
silent: [policy, agreement, delivery, durability]
