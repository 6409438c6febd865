about: A revocation that no checkpoint covers overrules the rights operations that one does.
file: node/rights/resolution.go
find: "\tv := &resolution{set: set,"
replace: "\tfinal = resolution{}\n\tv := &resolution{set: set,"
scenario: late-removals
nodes: 24
caught_by: finality
property: finality/verdict-stays
silent: [no-framing, overlay]
