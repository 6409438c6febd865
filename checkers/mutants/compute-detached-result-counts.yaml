about: A result counts although its task is not in its causal past.
file: node/compute/compute.go
find: "t.round == nil && l.Before(t.entry, e.Index) {"
replace: "t.round == nil {"
scenario: checkers/mutants/scenarios/detached-result.yaml
seeds: 1
caught_by: compute
property: compute/valid-acceptance
silent: [no-framing]
