about: A user with a grant of its own can accept a link.
file: node/rights/devices.go
find: "return s.wasGranted(user, set, v) && !s.wasGranted(x, set, v)"
replace: "return s.wasGranted(user, set, v)"
scenario: scenarios/testdata/membership/unaccepted-link.yaml
caught_by: policy
silent: [delivery]
