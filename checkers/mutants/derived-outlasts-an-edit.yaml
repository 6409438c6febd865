about: A summary goes on quoting what an edit has replaced.
file: node/graph/derived.go
find: "isEdit(w) && !wasSeen ||"
replace: "isEdit(w) && !wasSeen && false ||"
scenario: scenarios/testdata/derived/summary-message.yaml
seeds: 1
caught_by: convergence
silent: [delivery, durability]
