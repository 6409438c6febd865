about: A user leaves the space without the durable writes of its other device, which are invalidated.
file: node/departures.go
find: len(f.Who) > 0
replace: len(f.Who) > 1
scenario: checkers/mutants/scenarios/stale-departures.yaml
seeds: 1
caught_by: policy
property: policy/departure-keeps-work
silent: [convergence, delivery]
