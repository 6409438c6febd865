about: An edit that takes effect again shows what it inserted, and deletes nothing.
file: node/crdt/text.go
find: "t.delete(i, e, func(c char, n uint32) { t.updateChars(c, n, func(r *run) { r.deletions++ }) })"
replace: "t.delete(i, e, func(char, uint32) {})"
scenario: backdaters
seeds: 6
caught_by: convergence
silent: [policy, compute, delivery]
