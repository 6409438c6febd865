about: A boot keeps every damaged record that it finds.
file: node/journal/recovery.go
find: "if i < s.quarantineRoom() {"
replace: "if i >= 0 {"
scenario: checkers/mutants/scenarios/damaged-again-and-again.yaml
seeds: 1
caught_by: bounds
property: bounds/damaged-records
silent: [no-framing]
