about: An agent's jobs are only spot-checked, whichever strategy its user asked for.
file: node/internal/agents/jobs.go
find: "Verify: r.Verify,"
replace: "Verify: tasks.SpotCheck,"
scenario: summaries-on-workers
caught_by: compute
property: compute/task-signed-support
silent: [agreement, no-framing, delivery]
