about: Adaptive replication takes the lower of the audit floor and 1/N, so a long streak all but ends the checks.
file: node/internal/tasks/strategy.go
find: "uint64(*t.spec.Audit)*uint64(streak) >= perMille"
replace: "uint64(*t.spec.Audit)*uint64(streak) < perMille"
scenario: rare-cheats
caught_by: compute
property: compute/task-audit-rate
silent: [policy, convergence, delivery, durability]
