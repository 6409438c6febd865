about: A full disk evicts the ancestors of a write for which it has given a receipt.
file: node/journal/promises.go
find: "if !l.promised.has(parent) {"
replace: "if !l.promised.has(parent) && parent == 0 {"
scenario: scenarios/testdata/defects/quota-falls-after-a-receipt.yaml
caught_by: convergence
property: convergence/acknowledged-writes
silent: [policy]
