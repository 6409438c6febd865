about: What gave way on a full disk is never written again.
file: node/journal/eviction.go
find: d.unwritten = append(d.unwritten, held...)
replace: d.unwritten = append(d.unwritten, held[1:]...)
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
