about: Voters hand over to beacons that have not entered their term, and that may then wait for a nonce forever.
file: node/internal/voting/newcomer.go
find: "h.Nonce == nil && v.isInTerm(h.Votes)"
replace: "h.Nonce == nil"
scenario: scenarios/testdata/recovery/move-beside-a-rival-force.yaml
caught_by: finality
property: finality/progress
silent: [no-framing, overlay]
