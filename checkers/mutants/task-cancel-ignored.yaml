about: A worker keeps a job that its requester has cancelled.
file: node/internal/tasks/assignment.go
find: "case m.Type == msgCancel:\n\t\tts.forget(a)"
replace: 'case m.Type == msgCancel:'
scenario: checkers/mutants/scenarios/task-backlog.yaml
caught_by: compute
property: compute/task-no-work-after-end
silent: [convergence, policy]
