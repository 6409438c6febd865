about: A worker declines the job for which it has just fetched the right model.
file: node/internal/tasks/execution.go
find: "case hasModel || !slices"
replace: "case hasModel && a.peer == 0 || !slices"
scenario: poisoned-models
caught_by: compute
property: compute/task-download-completes
silent: [policy, agreement, durability]
