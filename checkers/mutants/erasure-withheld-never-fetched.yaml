about: A node takes a copy without its payloads for an erased one, and never asks for them.
file: node/rights/erasures.go
find: "o.Payloads[i].Bytes == nil && !x.erased[op.PayloadOf(o.ID, i)] {"
replace: "o.Payloads[i].Bytes == nil && x.erased == nil {"
scenario: false-erasers
nodes: 12
opens_to: withholder
caught_by: finality
property: finality/erasure-proven
silent: [compute, delivery]
