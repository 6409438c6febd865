about: A grant wins over a concurrent revoke.
file: node/rights/admission.go
find: "if set.has(r) && !past.has(r) &&"
replace: "if set.has(r) && !past.has(r) && (past == nil || !slices.Equal(past, s.sets.all[s.rightsOps[r].past])) &&"
scenario: accomplices
nodes: 30
opens_to: accomplice
caught_by: policy
silent: [no-framing, compute]
