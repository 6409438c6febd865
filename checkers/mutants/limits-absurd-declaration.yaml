about: The release declares a billion remembered refusals, which would excuse a queue of any length.
file: node/internal/limits/limits.go
find: "\"journal.refused\":        RefusedOps,"
replace: "\"journal.refused\": RefusedOps * 250_000,"
scenario: partition-heal
nodes: 12
caught_by: bounds
property: bounds/declared-limits
silent: [policy, convergence]
