about: A worker does not free the slot of a job that was cancelled while it ran.
file: node/internal/tasks/execution.go
find: if a == nil {
replace: if a == nil || !slices.Contains(ts.queue, a) {
scenario: checkers/mutants/scenarios/cancelled-tasks.yaml
caught_by: compute
property: compute/task-worker-serves
silent: [policy, convergence, delivery, durability]
