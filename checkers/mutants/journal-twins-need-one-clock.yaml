about: Two operations in one place are a proof only if they have the same clock.
file: node/journal/journal.go
find: "conflict != nil && !known"
replace: "conflict != nil && conflict.Op.Clock == e.Op.Clock && !known"
scenario: twins
nodes: 30
opens_to: twin
caught_by: evidence
silent: [no-framing, policy]
