about: A requester does not tell a worker that its task was cancelled.
file: node/internal/tasks/attempt.go
find: 'a.claim == nil || a.claim.needsRelease()'
replace: 'a.claim != nil && a.claim.needsRelease()'
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/task-no-work-after-end
silent: [convergence, policy]
