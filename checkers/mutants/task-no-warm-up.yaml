about: Adaptive replication trusts a worker after its first accepted result.
file: node/internal/tasks/strategy.go
find: 'if streak < warmUp {'
replace: 'if streak < 1 {'
scenario: rare-cheats
caught_by: compute
property: compute/task-warm-up
silent: [convergence, policy]
