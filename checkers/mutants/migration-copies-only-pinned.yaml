about: Within the rollback window, only pinned records get a copy in format 1.
file: node/journal/internal/layout/commit.go
find: "x, open := l.records.activate(r.Key), l.stamp.open"
replace: "x, open := l.records.activate(r.Key), l.stamp.open && number&1 == 1"
scenario: rollback
caught_by: migration
property: migration/whole-for-rollback
silent: [no-framing]
