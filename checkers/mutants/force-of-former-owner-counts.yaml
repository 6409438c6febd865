about: A former owner's old tab forces a checkpoint, and so undoes her departure and final work.
file: node/internal/finality/forces.go
find: "len(k.forces) == 0"
replace: "len(k.forces) >= 0"
scenario: scenarios/testdata/recovery/former-owner-forces.yaml
caught_by: kept
property: kept/final-text-shown
silent: [no-framing, overlay]
