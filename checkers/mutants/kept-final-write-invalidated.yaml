about: A late revocation invalidates writes that a checkpoint has covered.
file: node/rights/final_verdicts.go
find: "return s.checkpoints.Covering(i)"
replace: "return nil"
scenario: checkers/mutants/scenarios/final-then-removed.yaml
caught_by: kept
silent: [no-framing]
property: kept/final-text-shown
says: lists it as revoked
