about: A worker that was drawn before its removal from a sealed space still gets the job.
file: node/internal/tasks/sealing.go
find: "return s.sealed && !ts.cfg"
replace: "return s.sealed && a.answered && !ts.cfg"
scenario: checkers/mutants/scenarios/sealed-task-users.yaml
caught_by: compute
property: compute/task-members-only
silent: [policy, agreement, durability]
