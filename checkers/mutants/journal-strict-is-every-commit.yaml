about: A completed relaxed commit counts as safe from power loss.
file: node/journal/disk.go
find: d.markUnsynced(x.entry, x.number)
replace: d.markUnsynced(x.entry, x.number); x.entry.persistence = savedPinned
scenario: power-loss
nodes: 30
caught_by: durability
silent: [policy, compute]
