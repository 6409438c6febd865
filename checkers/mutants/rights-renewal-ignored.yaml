about: A renewal without a gap does not cover what its holder wrote offline.
file: node/rights/continuity.go
find: "!slices.ContainsFunc(late, known.has) && s.heldGiven(x, known, c)"
replace: "len(known) == 0"
scenario: renewals
caught_by: policy
silent: [no-framing, durability]
property: policy/allowed-work-kept
