about: A pack codes every header by its known fields, and so loses the others.
file: node/op/pack.go
find: "bytes.Equal(header, reencoded) {"
replace: "len(header) >= len(reencoded) || bytes.Equal(header, reencoded) {"
scenario: old-relays
opens_to: later-release
caught_by: compatibility
property: compatibility/unknown-unchanged
says: this build changes operations with fields that it does not know as it passes them on
silent: [no-framing, agreement]
