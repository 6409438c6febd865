about: After a boot records are counted from one again and write over what is on the disk.
file: node/journal/recovery.go
find: d.lastSlot = max(d.lastSlot, number/2)
replace: d.lastSlot = min(d.lastSlot, number/2)
scenario: crash-storm
nodes: 30
caught_by: durability
silent: [compute]
