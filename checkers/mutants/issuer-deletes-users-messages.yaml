about: Whoever delegates to a user, unasked, may delete that user's messages.
file: node/rights/devices.go
find: "if sole == nil || s.wasGranted(x, set, s.resolutionOf(past)) {"
replace: "if sole == nil {"
scenario: scenarios/testdata/membership/unaccepted-link.yaml
caught_by: convergence
silent: [delivery]
