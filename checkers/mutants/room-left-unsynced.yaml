about: A user leaves a room without the durable writes of its other device, which are invalidated.
file: node/departures.go
find: err == nil && bytes.Equal(f.User
replace: err != nil && bytes.Equal(f.User
scenario: checkers/mutants/scenarios/stale-departures.yaml
seeds: 1
caught_by: policy
property: policy/departure-keeps-work
silent: [convergence, delivery]
