about: A commit that was on its way when the disk refused another one makes the node think that there is room again.
file: node/journal/disk.go
find: len(c.entries) > 0 && c.id > commitTag|d.failedAt
replace: len(c.entries) > 0
scenario: checkers/mutants/scenarios/busy-and-nearly-full.yaml
seeds: 8
caught_by: durability
property: durability/separate-retry
silent: [policy, convergence]
