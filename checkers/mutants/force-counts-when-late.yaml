about: A forced checkpoint displaces those that its voters have certified meanwhile.
file: node/internal/finality/forces.go
find: "return !isKnown &&"
replace: "return false && !isKnown &&"
scenario: scenarios/testdata/recovery/forced-checkpoint-arrives-late.yaml
caught_by: kept
property: kept/final-text-shown
silent: [no-framing, overlay]
