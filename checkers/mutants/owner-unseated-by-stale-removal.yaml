about: An admin's removal from before an appointment takes the role of the new owner.
file: node/rights/succession.go
find: "if !v.undecided.has(r) || s.sets.all[s.rightsOps[title].past].has(r) {"
replace: "if !v.undecided.has(r) || s.sets.all[s.rightsOps[title].past].has(r) || title != 0 {"
scenario: scenarios/testdata/membership/handover.yaml
caught_by: policy
silent: [delivery]
