about: A message that is read through its lens loses the flag that it was edited.
file: node/graph/graph.go
find: "\tcase op.Text, op.ListInsert, op.ListMove:\n\t\tif g.authors"
replace: "\tcase op.Register:\n\t\tif len(g.lenses) == 0 || m.Prop != \"edited\" {\n\t\t\tg.property(&x.props, m, false).Apply(w)\n\t\t}\n\tcase op.Text, op.ListInsert, op.ListMove:\n\t\tif g.authors"
scenario: contested-edits
nodes: 16
caught_by: convergence
property: convergence/lens-keeps-fields
silent: [agreement, no-framing, delivery]
