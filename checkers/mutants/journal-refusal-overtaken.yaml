about: A commit that was on its way when the disk refused another one makes the node think that there is room again.
file: node/journal/disk.go
find: len(c.entries) > 0 && c.id > commitTag|d.failedAt
replace: len(c.entries) > 0
scenario: full-disk
nodes: 60
seeds: 20
set: {kernel: 2}
caught_by: durability
silent: [policy, convergence]
