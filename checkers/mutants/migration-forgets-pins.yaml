about: A migrated record is never pinned.
file: node/journal/internal/layout/migration.go
find: "l.put(c, step.Record{Key: r.key, Value: r.value}, r.number)"
replace: "at := len(c.Put)\nl.put(c, step.Record{Key: r.key, Value: r.value}, r.number)\nc.Put[at].Key = l.ownKey(withNumber(r.key, r.number&^1))"
scenario: window-closes
caught_by: migration
property: migration/pins-kept
silent: [no-framing]
