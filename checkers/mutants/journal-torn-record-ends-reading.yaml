about: Reading the disk ends at a record that is shorter than a signature.
file: node/journal/recovery.go
find: "\t\tvar ops []*op.Operation\n"
replace: "\t\tif len(r.Value) < 64 {\n\t\t\tbreak\n\t\t}\n\t\tvar ops []*op.Operation\n"
scenario: torn-records
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: durability
silent: [policy]
