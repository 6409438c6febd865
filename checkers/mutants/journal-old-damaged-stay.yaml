about: A boot never deletes the damaged records that earlier boots kept.
file: node/journal/quarantine.go
find: "s.quarantined > maxBad/2 {"
replace: "s.quarantined < 0 {"
scenario: checkers/mutants/scenarios/damaged-again-and-again.yaml
seeds: 1
caught_by: bounds
property: bounds/damaged-records
silent: [no-framing]
