about: An operation that is written once more, as others come to rest on it, takes the pack along in which it was.
file: node/journal/disk.go
find: "case d.packs[e.record/2] > 0,"
replace: "case d.packs[e.record/2] > 1<<20,"
scenario: crash-storm
caught_by: durability
silent: [policy, compute]
