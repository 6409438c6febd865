about: A node over its budget evicts nothing until a write is refused.
file: node/journal/budget.go
find: "case over && !b.exhausted:"
replace: "case over && b.exhausted:"
scenario: checkers/mutants/scenarios/evictable-copies.yaml
caught_by: durability
property: durability/within-budget
silent: [policy, convergence]
