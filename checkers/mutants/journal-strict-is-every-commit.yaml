about: A completed relaxed commit counts as safe from power loss.
file: node/journal/disk.go
find: d.soften(x.entry, x.number)
replace: d.soften(x.entry, x.number); x.entry.saved = promised
scenario: power-loss
nodes: 30
caught_by: durability
silent: [policy, compute]
