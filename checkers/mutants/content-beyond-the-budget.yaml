about: Content is stored whether or not the storage budget has room.
file: node/journal/content.go
find: "\tif !b.known() {"
replace: "\tif !b.known() || size > 0 {"
scenario: files-day
seeds: 3
caught_by: durability
property: durability/content-budget
silent: [policy, agreement, delivery]
