about: Release 4 stores an edited text as a list of pieces, which older releases cannot read.
file: node/graph/lens.go
find: "\t\tif l.Put != nil {"
replace: "\t\tif m.Value[0]>>5 == crdt.MajorText && d.Kind == op.EditMessage {\n\t\t\td.Mutations = slices.Clone(d.Mutations)\n\t\t\td.Mutations[i].Value = append([]byte{0x81}, m.Value...)\n\t\t}\n\t\tif l.Put != nil {"
scenario: concurrent-edits
nodes: 15
caught_by: convergence
property: convergence/edits-readable
silent: [agreement, no-framing, delivery]
