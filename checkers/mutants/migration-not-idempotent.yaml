about: A boot does not notice that a record has been migrated, and copies it again.
file: node/journal/internal/layout/layout.go
find: "twin.found, twin.value, twin.durable = r.Key, nil, durable"
replace: "twin.durable = durable"
scenario: migration-crash
caught_by: migration
property: migration/idempotence
silent: [no-framing]
