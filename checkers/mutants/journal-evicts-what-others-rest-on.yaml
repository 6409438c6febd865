about: A full disk gives up operations for which receipts were given.
file: node/journal/eviction.go
find: e.record > 1 && e.record&1 == 0 && e.persistence != unsaved
replace: e.record > 1 && e.persistence != unsaved
scenario: full-disk
caught_by: durability
silent: [policy]
