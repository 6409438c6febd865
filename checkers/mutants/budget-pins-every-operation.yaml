about: A tab takes every operation for essential, and so outgrows its budget.
file: node/budget.go
find: 'return changesRights(e.Op) || changesRoom(r.n.decrypted(l).Op(e.Index))'
replace: 'return true'
scenario: checkers/mutants/scenarios/evictable-copies.yaml
caught_by: durability
silent: [policy, no-framing]
property: durability/within-budget
