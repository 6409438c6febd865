about: The first boot of format 2 takes all own operations on the disk for durable.
file: node/journal/internal/layout/layout.go
find: "mark = min(mark, r.number/2-1)"
replace: "_ = r"
scenario: two-releases-behind
caught_by: migration
property: migration/marks-kept
silent: [no-framing]
