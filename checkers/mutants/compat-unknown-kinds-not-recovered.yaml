about: At boot a node takes an operation of an unknown kind for damage.
file: node/journal/recovery.go
find: "if o, err := open(b); err == nil && "
replace: "if o, err := open(b); err == nil && o.Knows(255) && "
scenario: upgrade-partition
opens_to: later-release
caught_by: compatibility
property: compatibility/unknown-recovered
says: this build does not read later.poll operations
silent: [no-framing, agreement]
