about: After the rollback window, records of format 1 are deleted even if they have no copy yet.
file: node/journal/internal/layout/migration.go
find: "return !l.stamp.open && (r.format2() || r.spare)"
replace: "return !l.stamp.open"
scenario: window-closes
caught_by: migration
property: migration/operations-kept
silent: [no-framing]
