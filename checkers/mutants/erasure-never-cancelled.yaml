about: No node cancels the erasure of what was restored, so it loses its text when the retention ends.
file: node/internal/apps/trash/sweep.go
find: "op.KeepPayloads.Drafts(keep), "
replace: "op.KeepPayloads.Drafts(keep[:0]), "
scenario: erasure-day
nodes: 12
caught_by: kept
silent: [compute, delivery]
