about: A bad signature is remembered for the id, so that a bad copy which comes first shuts out the good one.
file: node/journal/journal.go
find: "\t\t\tout.Cost += op.OpenCost(len(b), false)\n"
replace: "\t\t\tif bad, err := j.store.Reopen(b); err == nil && only != nil {\n\t\t\t\tonly.refused.add(bad.ID, reason)\n\t\t\t}\n"
scenario: impostors
nodes: 30
opens_to: impostor
caught_by: agreement
silent: [no-framing, compute]
