about: A user is told that her disk is full while it is full of what nobody needs there.
file: node/journal/disk.go
find: if in.Err == step.QuotaExceeded && !c.lastTry && j.deferLocalWrites(c, at) {
replace: if in.Err == step.QuotaExceeded && c.lastTry && j.deferLocalWrites(c, at) {
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
