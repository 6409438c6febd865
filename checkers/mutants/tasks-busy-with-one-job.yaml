about: A worker declines a job as busy while it has a single other one.
file: node/internal/tasks/assignment.go
find: "!ts.cfg.Limits.Allows(limits.QueuedJobsLimit, ts.queuedFor(nil)+1)"
replace: "ts.queuedFor(nil) >= 1"
scenario: cancelled-tasks
caught_by: compute
property: compute/task-worker-serves
silent: [policy, agreement, durability]
