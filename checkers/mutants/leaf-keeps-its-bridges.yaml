about: A leaf never replaces a bridge that answers, so it misses what only its other contacts have.
file: node/overlay/leaf_bridges.go
find: "free = max(free, 1)"
replace: "free = min(free, 1)"
scenario: checkers/mutants/scenarios/leaf-behind-a-cut.yaml
seeds: 10
caught_by: delivery
property: delivery/leaf-catches-up
silent: [policy, convergence]
