about: Adaptive replication settles a disagreement by more workers although it has a referee, and so convicts nobody.
file: node/internal/tasks/strategy.go
find: ' || len(t.majority(results)) < len(results) && ts.hasReferee(t):'
replace: ':'
scenario: rare-cheats
caught_by: compute
property: compute/task-dispute-refereed
silent: [convergence, policy]
