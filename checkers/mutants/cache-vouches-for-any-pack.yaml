about: Who has verified some packs verifies no record again, damaged or not.
file: node/journal/recovery.go
find: "\tif verified[sum] {"
replace: "\tif len(verified) > 0 {"
scenario: worn-caches
nodes: 20
seeds: 12
set: {kernel: 2}
caught_by: durability
silent: [compute]
