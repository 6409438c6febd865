about: An idle node does not learn that it has room again, and keeps operations only in memory.
file: node/journal/budget.go
find: "b.known() && !b.broken && len(b.pending) == 0"
replace: "b.known() && b.broken && len(b.pending) == 0"
scenario: browser-quota
caught_by: durability
property: durability/eventual-persistence
silent: [policy, convergence]
