about: A file of a space leaves out what came last.
file: node/journal/bundle.go
find: packBatches(OpsOf(l.Entries))
replace: packBatches(OpsOf(l.Entries[:len(l.Entries)-1]))
scenario: backups
caught_by: convergence
silent: [policy]
