about: A task's retries go to workers that have failed it, while others have not been asked.
file: node/internal/tasks/directory.go
find: "return slices.Contains(t.tried, o) })"
replace: "return !slices.Contains(t.tried, o) })"
scenario: absent-workers
caught_by: compute
property: compute/task-served
silent: [policy, agreement, durability]
