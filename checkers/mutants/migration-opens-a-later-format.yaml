about: A node opens a disk that demands a later reader.
file: node/journal/format.go
find: "reader > int(format) {"
replace: "reader < 0 {"
scenario: newer-disk
caught_by: migration
property: migration/unreadable-disk-intact
silent: [no-framing]
