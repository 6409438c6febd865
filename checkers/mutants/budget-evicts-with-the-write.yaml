about: An eviction shares its commit with the refused write, and Chromium refuses both.
file: node/journal/budget.go
find: "\tif !j.budget.enabled {\n\t\treturn j.evict(need, nil, out)"
replace: "\tif !j.budget.known() {\n\t\treturn j.evict(need, nil, out)"
scenario: checkers/mutants/scenarios/evictable-copies.yaml
caught_by: durability
property: durability/room-for-own-writes
silent: [policy, convergence]
